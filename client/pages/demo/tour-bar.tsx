import { useEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../../components/controls.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { readKey } from '../../model/read-key.ts'
import { createPressGuard } from '../../model/student/press-guard.ts'
import { pathTo } from '../../navigation/paths.ts'
import { texts } from '#text/demo'
import type { DemoConnection } from './demo-connection.ts'
import { STEP_COUNT } from './scene.ts'
import type { Scene } from './scene.ts'

interface TourBarProps {
  demo: DemoConnection
  /** Null while the class is starting. */
  scene: Scene | null
}

/** Says what is happening now, and has the page's only main button. */
export function TourBar({ demo, scene }: TourBarProps) {
  const status = demo.status.value
  const { step, title = texts.title, text, next, back } = scene ?? {}
  // The second click of a double click would otherwise skip a step.
  const [guard] = useState(createPressGuard)
  guard.show(next?.to ?? '', performance.now())
  const { frame = 0, lastFrame = 0 } = status?.story ?? {}
  const showFrame = (other: number): void => demo.post({ kind: 'show-frame', frame: other })
  const goOn = (): void => {
    if (next === undefined || !guard.accepts('key', performance.now())) return
    if (next.to === 'own-class') location.assign(pathTo('/instructor'))
    else if (next.to === 'restart') demo.restartAt('healthy')
    else if (next.to === 'return') demo.restartAt(status?.moment ?? 'healthy')
    else if (next.to === 'next-frame') showFrame(frame + 1)
    else demo.post({ kind: 'go', to: next.to })
  }
  const isInTour = status?.isOnScript === true
  // Space belongs to the views outside the tour, and to the replay at its end.
  const usesSpace = isInTour && next !== undefined && next.to !== 'own-class'
  useShortcutKeys(event => {
    const isOnControl = event.target instanceof Element && event.target.closest('button, a') !== null
    if (readKey(event) !== ' ' || isOnControl || !usesSpace) return
    event.preventDefault()
    goOn()
  })
  const nextButton = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    if (usesSpace) nextButton.current?.focus({ preventScroll: true })
  }, [next?.to])
  return (
    <section class="demo-tour" aria-label={texts.tour} data-step={step}>
      <div class="demo-progress" aria-hidden="true">
        {Array.from({ length: STEP_COUNT }, (_, index) => (
          <i class={index < (step ?? 0) ? 'is-reached' : undefined} />
        ))}
      </div>
      <div class="demo-caption" aria-live="polite">
        <h1>{title}</h1>
        <p>
          {step !== undefined && <span class="sr-only">{texts.step({ n: step, count: STEP_COUNT })} </span>}
          {text}
        </p>
      </div>
      <div class="demo-actions">
        {back !== undefined && (
          <Button
            kind="quiet"
            onClick={() => (back === 'previous-frame' ? showFrame(frame - 1) : demo.restartAt(back))}
          >
            {texts.back}
          </Button>
        )}
        {isInTour && status.moment === 'card' && (
          <Button onClick={() => demo.post({ kind: 'go', to: 'violation' })}>{texts.skip}</Button>
        )}
        {next?.to === 'next-frame' && <Button onClick={() => showFrame(lastFrame)}>{texts.skip}</Button>}
        {next !== undefined && (
          <button
            ref={nextButton}
            type="button"
            class="button button-primary"
            aria-keyshortcuts={usesSpace ? 'Space' : undefined}
            onClick={goOn}
          >
            <span>{next.label}</span>
            {usesSpace && <kbd aria-hidden="true">{texts.space}</kbd>}
          </button>
        )}
      </div>
    </section>
  )
}
