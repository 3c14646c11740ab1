import { useState, useEffect } from 'preact/hooks'
import { unreachable } from '#shared/sim/model/assert.ts'
import { Button } from '../../../components/controls.tsx'
import { FilePicker } from '../../../components/file-picker.tsx'
import { exerciseTitle } from '../../../components/homework/exercise-text.ts'
import { Icon } from '../../../components/icon.tsx'
import type { IconName } from '../../../components/icon.tsx'
import { Notice } from '../../../components/notice.tsx'
import { texts as tabTexts } from '#text/homework-tab'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { nameWithKey } from '../../../components/roster/student-name.tsx'
import { importVerifiedCode, savePieces, formatCodeRefusal, verifySubmissionInSteps } from './import-code.ts'
import type { ImportResult, VerifiedCode } from './import-code.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { trackChange } from '../../../model/grading/pending-changes.ts'
import { runInSlices } from '../../../model/run-in-slices.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { decodeFile, readCodes } from './read-codes.ts'

const texts = tabTexts.codes

/** Limits for one text or file: enough for a few codes from each student of the largest class. */
const CODES_MAX = 300
const TEXT_LENGTH_MAX = 4_000_000

/** `fileName` is '' for pasted text. `result` is null while the code is queued or being replayed. */
interface ImportEntry {
  n: number
  code: string
  fileName: string
  result: ImportResult | null
}

/** The codes added since the tab was opened. They are imported one at a time, in order. */
interface ImportQueue {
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
    const result = await trackChange(action(access))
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
    if (codes === null || codes.length > CODES_MAX) return tabTexts.codes.tooMuch({ max: CODES_MAX })
    if (codes.length === 0) return tabTexts.codes.none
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

const icons: Record<ImportResult['is'], IconName> = {
  filed: 'check',
  known: 'check',
  asks: 'help',
  refused: 'cross',
  failed: 'plug',
}

/**
 * Form for pasting or dropping homework codes (submissions that students encoded as text to hand in offline), with the
 * result of importing each.
 */
export function CodeImport({ queue }: { queue: ImportQueue }) {
  const [text, setText] = useState('')
  const count = (...kinds: (ImportResult['is'] | undefined)[]): number =>
    queue.entries.filter(({ result }) => kinds.includes(result?.is)).length
  return (
    <section class="homework-codes">
      <h2>{texts.title}</h2>
      <p class="quiet">{texts.lead}</p>
      <label class="homework-field">
        <span>{texts.label}</span>
        <textarea
          class="field mono"
          rows={4}
          spellcheck={false}
          value={text}
          onInput={event => setText(event.currentTarget.value)}
        />
        <small>{texts.note}</small>
      </label>
      <div class="homework-row">
        <Button
          kind="primary"
          onClick={() =>
            void queue.addText(text).then(isAccepted => isAccepted && setText(now => (now === text ? '' : now)))
          }
        >
          {texts.check}
        </Button>
        <FilePicker
          label={texts.files}
          kind="button button-plain"
          icon="open"
          multiple
          onFile={(...files) => void queue.addFiles(files)}
        />
      </div>
      {queue.errors.map(errorText => (
        <Notice kind="error">{errorText}</Notice>
      ))}
      <p role="status">
        {queue.entries.length > 0 && (
          <b>
            {texts.sum({
              filed: count('filed', 'known'),
              refused: count('refused'),
              undecided: count('asks', 'failed'),
              waiting: count(undefined),
            })}
          </b>
        )}
      </p>
      <ol>
        {queue.entries.map(entry => (
          <li key={entry.n} class={entry.result?.is === 'refused' ? 'is-refused' : undefined}>
            <Icon name={entry.result === null ? 'dots' : icons[entry.result.is]} />
            <small class="mono">{entry.fileName || texts.nth({ n: entry.n })}</small>
            {entry.result === null ? (
              <p>{texts.waits}</p>
            ) : (
              <ImportOutcome entry={entry} result={entry.result} queue={queue} />
            )}
          </li>
        ))}
      </ol>
    </section>
  )
}

const renderSummary = (name: string, submission: VerifiedCode, statusText: string) => (
  <p>
    <b>
      <bdi>{name}</bdi>
    </b>{' '}
    {texts.holds({
      mission: exerciseTitle(submission.task.exercise),
      score: submission.score ?? '–',
      sheets: submission.pieces.length - 1,
    })}{' '}
    {statusText}
  </p>
)

function ImportOutcome({ entry, result, queue }: { entry: ImportEntry; result: ImportResult; queue: ImportQueue }) {
  const renderChoice = (label: string, action: Parameters<ImportQueue['settle']>[1]) => (
    <Button onClick={() => void queue.settle(entry, action)}>{label}</Button>
  )
  switch (result.is) {
    case 'refused':
      return (
        <p>
          <b>{result.name === null ? texts.refused : texts.refusedOf({ name: result.name })}</b>{' '}
          {formatCodeRefusal(result.refusal)}
        </p>
      )
    case 'filed':
      return renderSummary(result.name, result.verified, result.isNew ? texts.filedNew : texts.filed)
    case 'known':
      return renderSummary(result.name, result.verified, texts.known)
    case 'failed':
      return (
        <>
          {renderSummary(result.verified.name, result.verified, `${texts.failed} ${result.reason}`)}
          {renderChoice(texts.again, access => importVerifiedCode(access, result.verified))}
        </>
      )
    case 'asks': {
      const { verified, choices, isByName } = result
      const nameOf = ({ student }: (typeof choices)[number]): string => nameWithKey(student.name, student.listKey)
      const reasons = [
        ...(isByName ? [texts.namesake({ names: choices.map(nameOf).join(', ') })] : []),
        ...choices.filter(({ replaces }) => replaces).map(choice => texts.hasOther({ name: nameOf(choice) })),
      ]
      return (
        <>
          {renderSummary(verified.name, verified, reasons.join(' '))}
          {choices.map(choice =>
            renderChoice((choice.replaces ? texts.replace : texts.fileFor)({ name: nameOf(choice) }), access =>
              savePieces(access, verified, choice.student, choice.pieces),
            ),
          )}
          {isByName && renderChoice(texts.somebodyElse, access => importVerifiedCode(access, verified, true))}
        </>
      )
    }
    default:
      return unreachable(result)
  }
}
