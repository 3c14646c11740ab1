import { useEffect, useState } from 'preact/hooks'
import { codesIn } from '#shared/lesson/homework/code/letters.ts'
import type { Task } from '#shared/lesson/homework/code/solution.ts'
import type { Access } from '../../../link/api/access.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import { texts } from '../../../texts/homework-tab.ts'
import type { TabProps } from '../tab.ts'
import { file, parcelSteps } from './filing.ts'
import type { Filed } from './filing.ts'

/** Taken at once: a few codes of each student of the largest class, in a text or file of so many characters. */
const CODES_MAX = 300
const TEXT_LENGTH_MAX = 4_000_000

/** `from`: the name of its file, '' for what was pasted. `filed`: null while it waits or is played. */
export interface Entry {
  n: number
  code: string
  from: string
  filed: Filed | null
}

/** The codes that were put in since the tab was opened, the first first. They are worked off one after the other. */
export interface Tray {
  entries: readonly Entry[]
  /** What was wrong with the latest text or files as a whole. */
  troubles: readonly string[]
  /** Says whether it was taken. */
  takeText(text: string): boolean
  takeFiles(files: readonly File[]): Promise<void>
  /** Does what the lecturer decided about one. */
  settle(entry: Entry, doing: (access: Access) => Promise<Filed>): Promise<void>
}

export function useTray({ access, refresh }: TabProps, tasks: readonly Task[]): Tray {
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
          // Whatever one code does to a mission, those behind it have their turn.
          if (mine.signal.aborted) throw error
          console.error(error)
          return { is: 'refused', refusal: { code: 'runaway' }, name: null }
        },
      )
      return 'is' in made ? made : file(access, made)
    }).catch(() => undefined)
    return () => mine.abort()
  }, [next?.n])

  /** Null, or what is wrong with it. */
  function take(text: string | null, from: string): string | null {
    const codes = text === null || text.length > TEXT_LENGTH_MAX ? null : codesIn(text)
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
