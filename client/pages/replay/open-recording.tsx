// What the replay shows until its recording has loaded.

import { useEffect, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { FilePicker, Notice } from '../../components/index.ts'

type Load<State> = (onState: (state: State) => void, signal: AbortSignal) => Promise<unknown>

/** Returns the state of the latest load, and a function that starts a load and aborts the previous one. */
export function useLatestLoad<State>(initial: State): [state: State, start: (load: Load<State>) => void] {
  const [state, setState] = useState(initial)
  const running = useRef<AbortController | null>(null)
  useEffect(() => () => running.current?.abort(), [])
  const start = (load: Load<State>): void => {
    running.current?.abort()
    const { signal } = (running.current = new AbortController())
    void load(next => signal.aborted || setState(next), signal)
  }
  return [state, start]
}

interface OpenRecordingProps {
  texts: Record<'title' | 'description' | 'button' | 'drop', string>
  /** `action` is a button that may help. */
  failure: { text: string; action: ComponentChildren } | null
  onFile: (file: File) => void
}

/** Asks for a recording file, and says why the last recording could not be opened. */
export function OpenRecording({ texts, failure, onFile }: OpenRecordingProps) {
  return (
    <>
      {failure !== null && (
        <div role="alert" class="replay-failure">
          <Notice kind="info" action={failure.action}>
            <b>{failure.text}</b>
          </Notice>
        </div>
      )}
      <h1>{texts.title}</h1>
      <p class="quiet">{texts.description}</p>
      <FilePicker label={texts.button} kind="button button-primary" onFile={onFile} />
      <p class="quiet">{texts.drop}</p>
    </>
  )
}
