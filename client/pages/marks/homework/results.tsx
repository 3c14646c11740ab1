import { useMemo, useState } from 'preact/hooks'
import { qualityPercent } from '#shared/analysis/decisions/decision-quality.ts'
import type { AcceptedCode, CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { findSimilarAttempts } from '#shared/lesson/homework/copies.ts'
import { homeworkResultOf } from '#shared/lesson/homework/result.ts'
import type { HomeworkResult } from '#shared/lesson/homework/result.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { belongsToExercise } from '#shared/wire/homework.ts'
import type { Submission } from '#shared/wire/work.ts'
import { momentText } from '../../../components/homework/exercise-words.ts'
import { Icon } from '../../../components/icon.tsx'
import { Notice } from '../../../components/slips.tsx'
import { openReplay } from '../../../link/page/open-replay.ts'
import { texts as tabTexts } from '../../../texts/homework-tab.ts'
import { language } from '../../../texts/language.ts'
import type { TabProps } from '../tab.ts'
import { refusalText } from './refusal-text.ts'
import { useReplayed } from './use-replayed.ts'

const texts = tabTexts.results
const HOUR_MS = 3_600_000

function textOf({ task, outcome: { recording } }: AcceptedCode): string {
  const { seed, settings, cluster } = recording.header
  return encodeRecording(recordInputs(task.mission, seed, settings, inputsOf(recording), cluster))
}

/** Lists the students who submitted an exercise, with the result of replaying their round, and those who did not. */
export function Results({ access, work, task }: TabProps & { task: HomeworkTask }) {
  const { exercise } = task
  const { par } = exercise
  const pieces = work.pieces.filter(({ item }) => belongsToExercise(exercise, item))
  const rounds = pieces.filter(({ item }) => item.kind === 'round')
  const replayed = useReplayed(access, task, rounds)
  const [trouble, setTrouble] = useState<string | null>(null)
  const students = work.students.toSorted((a, b) => a.name.localeCompare(b.name, language))
  const rows = students.flatMap(student => {
    const piece = rounds.find(one => one.student === student.id)
    return piece === undefined ? [] : [{ student, handed: piece.submission, checked: replayed(piece) }]
  })
  const missing = students.filter(student => !rows.some(row => row.student === student))
  const tries = rows.flatMap(({ student, checked }) =>
    checked?.ok === true ? [[student.name, checked.solution.moves] as const] : [],
  )
  const copies = useMemo(() => findSimilarAttempts(new Map(tries)), [work, tries.length])
  const watch = async (accepted: AcceptedCode): Promise<void> => {
    const failed = await openReplay(textOf(accepted), '#above')
    setTrouble(failed === null ? null : texts[failed])
  }
  return (
    <>
      <p aria-live="polite">{par === null ? texts.reckoning : texts.par(par.total, par.low, par.high)}</p>
      {trouble !== null && <Notice kind="error">{trouble}</Notice>}
      {rows.length > 0 && (
        <table class="homework-table">
          <thead>
            <tr>
              {[texts.name, texts.earned, texts.quality, texts.came, texts.sheets, texts.replay].map(head => (
                <th scope="col">{head}</th>
              ))}
            </tr>
          </thead>
          <tbody>
            {rows.map(({ student, handed, checked }) => {
              const result = homeworkResultOf(exercise, handed)
              const same = copies.get(student.name) ?? []
              const sheets = pieces.filter(one => one.student === student.id && one.item.kind === 'sheet')
              const lateSheets = sheets.filter(
                one => result.lateness.is === 'in-time' && one.submission.atMs > exercise.dueAtMs,
              )
              return (
                <tr key={student.id}>
                  <th scope="row">
                    <bdi>{student.name}</bdi>
                    {same.length > 0 && <Flag text={texts.sameAs(same.join(', '))} />}
                  </th>
                  <ScoreCells result={result} />
                  <Came result={result} handed={handed} />
                  <td>
                    {exercise.sheets.length === 0 ? '–' : texts.countOf(sheets.length, exercise.sheets.length)}
                    {lateSheets.length > 0 && <Flag text={texts.lateSheets(lateSheets.length)} />}
                  </td>
                  <Replay name={student.name} checked={checked} onWatch={accepted => void watch(accepted)} />
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
      <p class="quiet">
        {rows.length === 0
          ? texts.nobody
          : missing.length > 0 && texts.missing(missing.map(({ name }) => name).join(', '))}
      </p>
    </>
  )
}

const Flag = ({ text }: { text: string }) => (
  <small class="homework-flag">
    <Icon name="flag" /> {text}
  </small>
)

function ScoreCells({ result }: { result: HomeworkResult }) {
  const { earned, par, agreed, offered } = result
  const share = qualityPercent(result)
  return (
    <>
      <td>
        <b>{earned}</b>{' '}
        {par !== null &&
          (earned < par.low
            ? texts.below(par.total - earned)
            : earned > par.high
              ? texts.above(earned - par.total)
              : texts.level)}
      </td>
      <td>
        {share === null ? texts.noDecision : <b>{share} %</b>}
        {share !== null && <small>{texts.countOf(agreed, offered)}</small>}
      </td>
    </>
  )
}

function Came({ result: { lateness, madeAtMs }, handed }: { result: HomeworkResult; handed: Submission }) {
  return (
    <td>
      {(handed.by === 'student' ? texts.online : texts.putIn)(momentText(handed.atMs))}
      {lateness.is === 'in-time' ? (
        <small>{texts.inTime}</small>
      ) : (
        <Flag
          text={
            lateness.is === 'late'
              ? texts.late(Math.ceil(lateness.byMs / HOUR_MS))
              : texts.reportedTime(momentText(madeAtMs))
          }
        />
      )}
    </td>
  )
}

interface ReplayProps {
  name: string
  checked: CodeCheckResult | undefined
  onWatch: (accepted: AcceptedCode) => void
}

function Replay({ name, checked, onWatch }: ReplayProps) {
  if (checked === undefined) return <td class="quiet">{texts.playing}</td>
  if (!checked.ok)
    return (
      <td>
        <small>{checked.refusal.code === 'other-version' ? texts.olderVersion : refusalText(checked.refusal)}</small>
      </td>
    )
  return (
    <td>
      <button type="button" class="link" aria-label={`${texts.watch}: ${name}`} onClick={() => onWatch(checked)}>
        {texts.watch}
      </button>
    </td>
  )
}
