import { useEffect, useState } from 'preact/hooks'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import type { ClassAccess } from '../../../link/api/access.ts'
import { runInSlices } from '../../../model/run-in-slices.ts'
import { texts } from '#text/homework-tab'
import type { ClassWorkProps } from '../../../link/api/work.ts'
import { importVerifiedCode, verifySubmissionInSteps } from './import-code.ts'
import type { ImportResult } from './import-code.ts'
import { decodeFile, readCodes } from './read-codes.ts'

/** Limits for one text or file: enough for a few codes from each student of the largest class. */
const CODES_MAX = 300
const TEXT_LENGTH_MAX = 4_000_000

/** `fileName` is '' for pasted text. `result` is null while the code is queued or being replayed. */
export interface ImportEntry {
  n: number
  code: string
  fileName: string
  result: ImportResult | null
}

/** The codes added since the tab was opened. They are imported one at a time, in order. */
export interface ImportQueue {
  entries: readonly ImportEntry[]
  /** Errors about the latest text or files as a whole. */
  errors: readonly string[]
  /** Returns whether the text was accepted. */
  addText(text: string): Promise<boolean>
  addFiles(files: readonly File[]): Promise<void>
  /** Runs an import action for an entry, such as the instructor's decision, and records the result. */
  settle(entry: ImportEntry, action: (access: ClassAccess) => Promise<ImportResult>): Promise<void>
}

export function useImportQueue({ access, refresh }: ClassWorkProps, tasks: readonly HomeworkTask[]): ImportQueue {
  const [entries, setEntries] = useState<readonly ImportEntry[]>([])
  const [errors, setErrors] = useState<readonly string[]>([])
  const next = entries.find(({ result }) => result === null)
  const settle: ImportQueue['settle'] = async ({ n }, action) => {
    const result = await action(access)
    setEntries(previous => previous.map(item => (item.n === n ? { ...item, result } : item)))
    await refresh()
  }
  useEffect(() => {
    if (next === undefined) return
    const controller = new AbortController()
    settle(next, async () => {
      const verified = await runInSlices(verifySubmissionInSteps(next.code, tasks), controller.signal).catch(
        (error: unknown): ImportResult => {
          // A code that makes the mission throw must not block the rest of the queue.
          if (controller.signal.aborted) throw error
          console.error(error)
          return { is: 'refused', refusal: { code: 'runaway' }, name: null }
        },
      )
      if ('is' in verified) return verified
      return importVerifiedCode(access, verified).catch((error: unknown): ImportResult => {
        // Without a result, the entry would wait for ever and block those after it.
        console.error(error)
        return { is: 'failed', verified, reason: String(error) }
      })
    }).catch((error: unknown) => {
      if (!controller.signal.aborted) throw error
    })
    return () => controller.abort()
  }, [next?.n])

  /** Queues the codes in a text. Returns an error message, or null on success. */
  async function enqueue(text: string | null, fileName: string): Promise<string | null> {
    const codes = text === null || text.length > TEXT_LENGTH_MAX ? null : await readCodes(text)
    if (codes === null || codes.length > CODES_MAX) return texts.codes.tooMuch({ max: CODES_MAX })
    if (codes.length === 0) return texts.codes.none
    setEntries(previous => [
      ...previous,
      ...codes.map((code, index) => ({ n: previous.length + index + 1, code, fileName, result: null })),
    ])
    return null
  }

  return {
    entries,
    errors,
    settle,
    async addText(text) {
      const errorText = await enqueue(text, '')
      setErrors(errorText === null ? [] : [errorText])
      return errorText === null
    },
    async addFiles(files) {
      const fileErrors: string[] = []
      for (const item of files) {
        const bytes = item.size > TEXT_LENGTH_MAX ? null : await item.arrayBuffer().catch(() => new ArrayBuffer(0))
        const errorText = await enqueue(bytes === null ? null : decodeFile(new Uint8Array(bytes)), item.name)
        if (errorText !== null) fileErrors.push(`${item.name}: ${errorText}`)
      }
      setErrors(fileErrors)
    },
  }
}
