import { useEffect, useState } from 'preact/hooks'
import { findCodes } from '#shared/lesson/homework/code/letters.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { Access } from '../../../link/api/access.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import { texts } from '../../../texts/homework-tab.ts'
import type { TabProps } from '../tab.ts'
import { file, parcelSteps } from './filing.ts'
import type { Filed } from './filing.ts'

/** Limits for one text or file: enough for a few codes from each student of the largest class. */
const CODES_MAX = 300
const TEXT_LENGTH_MAX = 4_000_000

/** `fileName` is '' for pasted text. `result` is null while the code is queued or being replayed. */
export interface Entry {
  n: number
  code: string
  from: string
  filed: Filed | null
}

/** The codes added since the tab was opened. They are imported one at a time, in order. */
export interface Tray {
  entries: readonly Entry[]
  /** Errors about the latest text or files as a whole. */
  troubles: readonly string[]
  /** Returns whether the text was accepted. */
  takeText(text: string): boolean
  takeFiles(files: readonly File[]): Promise<void>
  /** Runs an import action for an entry, such as the instructor's decision, and records the result. */
  settle(entry: Entry, doing: (access: Access) => Promise<Filed>): Promise<void>
}

export function useTray({ access, refresh }: TabProps, tasks: readonly HomeworkTask[]): Tray {
  const [entries, setEntries] = useState<readonly Entry[]>([])
  const [troubles, setTroubles] = useState<readonly string[]>([])
  const next = entries.find(({ filed }) => filed === null)
  const settle: Tray['settle'] = async ({ n }, doing) => {
    const filed = await doing(access)
    setEntries(all => all.map(one => (one.n === n ? { ...one, filed } : one)))
    await refresh()
  }
  useEffect(() => {
    if (next === undefined) return
    const mine = new AbortController()
    settle(next, async () => {
      const made = await inSlices(parcelSteps(next.code, tasks), mine.signal, () => undefined).catch(
        (error: unknown): Filed => {
          // A code that makes the mission throw must not block the rest of the queue.
          if (mine.signal.aborted) throw error
          console.error(error)
          return { is: 'refused', refusal: { code: 'runaway' }, name: null }
        },
      )
      return 'is' in made ? made : file(access, made)
    }).catch(() => undefined)
    return () => mine.abort()
  }, [next?.n])

  /** Queues the codes in a text. Returns an error message, or null on success. */
  function take(text: string | null, from: string): string | null {
    const codes = text === null || text.length > TEXT_LENGTH_MAX ? null : findCodes(text)
    if (codes === null || codes.length > CODES_MAX) return texts.codes.tooMuch(CODES_MAX)
    if (codes.length === 0) return texts.codes.none
    setEntries(all => [...all, ...codes.map((code, at) => ({ n: all.length + at + 1, code, from, filed: null }))])
    return null
  }

  return {
    entries,
    troubles,
    settle,
    takeText(text) {
      const trouble = take(text, '')
      setTroubles(trouble === null ? [] : [trouble])
      return trouble === null
    },
    async takeFiles(files) {
      const found: string[] = []
      for (const one of files) {
        const trouble = take(one.size > TEXT_LENGTH_MAX ? null : await one.text().catch(() => ''), one.name)
        if (trouble !== null) found.push(`${one.name}: ${trouble}`)
      }
      setTroubles(found)
    },
  }
}
