import type { ComponentChildren } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import { formatMoves, formatServedCounts, formatVerdict, shortfallKeyOf } from '#shared/describe/results.ts'
import type { AcceptedCode, CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { findCopiedAttempts } from '#shared/lesson/homework/plagiarism.ts'
import { homeworkResultOf } from '#shared/lesson/homework/result.ts'
import type { HomeworkResult } from '#shared/lesson/homework/result.ts'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { groupBy } from '#shared/util/group-by.ts'
import { belongsToExercise, roundItemOf } from '#shared/wire/homework.ts'
import type { Grade, ItemKind, Submission, SubmittedPiece } from '#shared/wire/work.ts'
import { texts as resultText } from '#text/results'
import { formatDateTime } from '../../../components/homework/exercise-text.ts'
import { formatGrade } from '../../../components/homework/grade-text.ts'
import { useTimeSliced } from '../../../components/hooks/use-time-sliced.ts'
import { EarlierVersionsButton } from '../../../components/sheets/earlier-versions.tsx'
import { Icon } from '../../../components/icon.tsx'
import { Notice } from '../../../components/notice.tsx'
import { openReplay } from '../../../navigation/open-replay.ts'
import { texts as tabTexts } from '#text/homework-tab'
import { language } from '#language'
import { StudentName } from '../../../components/roster/student-name.tsx'
import { formatCodeRefusal } from './import-code.ts'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import { fetchSubmission } from '../../../api/work.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { runInSlices } from '../../../model/run-in-slices.ts'
import { texts as common } from '#text/common'
import { LinkButton, TableHead } from '../../../components/index.ts'

const RETRY_DELAY_MS = 3_000
/** The results of the replays appear in at most this many steps, because each step renders the whole table. */
const UPDATES_MAX = 40

const submissionKey = ({ student, submission }: SubmittedPiece): string => `${student} ${submission.n}`

/**
 * Fetches and replays the submitted rounds one at a time. Returns a function that looks up a submission's result, which
 * is undefined until its replay has finished.
 */
function useReplayResults(
  access: ClassAccess,
  task: HomeworkTask,
  pieces: readonly SubmittedPiece[],
): (piece: SubmittedPiece) => CodeCheckResult | undefined {
  const [results, setResults] = useState<ReadonlyMap<string, CodeCheckResult>>(new Map())
  const batch = pieces
    .filter(piece => !results.has(submissionKey(piece)))
    .slice(0, Math.ceil(pieces.length / UPDATES_MAX))
  const [next] = batch
  useEffect(() => {
    if (next === undefined) return
    const controller = new AbortController()
    const finished = new Map<string, CodeCheckResult>()
    const play = async (): Promise<void> => {
      for (const piece of batch.slice(finished.size)) {
        const response = await fetchSubmission(access, piece)
        if (controller.signal.aborted) return
        if (!response.ok) return void setTimeout(begin, RETRY_DELAY_MS)
        const { content } = response.value
        const steps = verifyCodeInSteps(typeof content === 'string' ? content : '', [task])
        finished.set(submissionKey(piece), await runInSlices(steps, controller.signal))
      }
      setResults(previous => new Map([...previous, ...finished]))
    }
    const begin = (): void => {
      if (!controller.signal.aborted)
        play().catch((error: unknown) => controller.signal.aborted || console.error(error))
    }
    begin()
    return () => controller.abort()
  }, [next && submissionKey(next)])
  return piece => results.get(submissionKey(piece))
}

const texts = tabTexts.results
const HOUR_MS = 3_600_000

/** Lists the students who submitted an exercise, with the result of replaying their round, and those who did not. */
export function ExerciseResults({ access, work, task }: ClassWorkProps & { task: HomeworkTask }) {
  const { exercise } = task
  const { scale = DEFAULT_SCALE } = work
  const pieces = work.pieces.filter(({ item }) => belongsToExercise(exercise, item))
  const rounds = pieces.filter(({ item }) => item.kind === 'round')
  const replayed = useReplayResults(access, task, rounds)
  const [errorText, setErrorText] = useState<string | null>(null)
  const { compare } = new Intl.Collator(language)
  const students = work.students.toSorted((a, b) => compare(a.name, b.name))
  const names = new Map(students.map(({ id, name }) => [id, name]))
  const piecesByStudent = groupBy(pieces, ({ student }) => student)
  const piecesOf = (student: string, kind: ItemKind): SubmittedPiece[] =>
    (piecesByStudent.get(student) ?? []).filter(({ item }) => item.kind === kind)
  const rows = students.flatMap(student => {
    const [piece] = piecesOf(student.id, 'round')
    return piece === undefined ? [] : [{ ...piece, student, checked: replayed(piece) }]
  })
  const missing = students.filter(({ id }) => piecesOf(id, 'round').length === 0)
  const attempts = rows.flatMap(({ student, checked }) =>
    checked?.ok === true ? [[student.id, checked.solution.seed] as const] : [],
  )
  const duplicates = useMemo(() => findCopiedAttempts(new Map(attempts)), [work, attempts.length])
  const watch = async (accepted: AcceptedCode): Promise<void> => {
    const { header, entries } = accepted.outcome.recording
    const recording = { header: { ...header, cluster: texts.cluster }, entries }
    const errorCode = await openReplay(encodeRecording(recording), '#above')
    setErrorText(errorCode === null ? null : texts[errorCode])
  }
  return (
    <>
      <p>{texts.rule}</p>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {rows.length > 0 && (
        <table class="homework-table">
          <TableHead titles={[texts.name, texts.quality, texts.result, texts.received, texts.sheets, texts.replay]} />
          <tbody>
            {rows.map(({ student, submission, grade, checked }) => {
              const result = homeworkResultOf(exercise, submission)
              const duplicateNames = (duplicates.get(student.id) ?? [])
                .flatMap(id => names.get(id) ?? [])
                .toSorted(compare)
              const sheets = piecesOf(student.id, 'sheet')
              const lateSheets = sheets.filter(
                candidate => result.lateness.is === 'in-time' && candidate.submission.atMs > exercise.dueAtMs,
              )
              return (
                <tr key={student.id}>
                  <th scope="row">
                    <StudentName student={student} among={students} />
                    {duplicateNames.length > 0 && <Flag text={texts.sameAs({ names: duplicateNames.join(', ') })} />}
                  </th>
                  <ResultCells score={result} scale={scale} grade={grade} />
                  <SubmittedAtCell result={result} submission={submission}>
                    {submission.n > 1 && (
                      <EarlierVersionsButton
                        access={access}
                        piece={{ item: roundItemOf(exercise), student: student.id }}
                        dueAtMs={exercise.dueAtMs}
                        renderRound={(code, earlier) => (
                          <EarlierRound
                            code={code}
                            submission={earlier}
                            scale={scale}
                            task={task}
                            name={student.name}
                            onWatch={accepted => void watch(accepted)}
                          />
                        )}
                      />
                    )}
                  </SubmittedAtCell>
                  <td>
                    {exercise.sheets.length === 0
                      ? '–'
                      : texts.countOf({ count: sheets.length, all: exercise.sheets.length })}
                    {lateSheets.length > 0 && <Flag text={texts.lateSheets({ count: lateSheets.length })} />}
                  </td>
                  <ReplayCell name={student.name} checked={checked} onWatch={accepted => void watch(accepted)} />
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
      <p class="quiet">
        {rows.length === 0
          ? texts.nobody
          : missing.length > 0 && texts.missing({ names: missing.map(({ name }) => name).join(', ') })}
      </p>
    </>
  )
}

const Flag = ({ text }: { text: string }) => (
  <small class="homework-flag">
    <Icon name="flag" /> {text}
  </small>
)

function ResultCells({ score, scale, grade }: { score: HomeworkResult; scale: GradingScale; grade: Grade | null }) {
  const { quality, result } = score
  const missedCount = result?.moves.missed ?? 0
  return (
    <>
      <td>
        <b>{formatGrade(score, scale, grade)}</b>
        {quality !== null && result !== null && <small>{formatMoves(result.moves)}</small>}
        {missedCount > 0 && <small>{texts.missed({ count: missedCount })}</small>}
      </td>
      {result === null ? (
        <td>
          <small>{texts.noStars}</small>
        </td>
      ) : (
        <td>
          <b>{resultText.stars(result)}</b>
          {result.shortfall !== null && <small>{resultText.shortfall[shortfallKeyOf(result)]}</small>}
          <small>
            {resultText.availabilityLabel}: {formatServedCounts(result.availability)}. {resultText.safetyLabel}:{' '}
            {formatVerdict(result)}.
          </small>
        </td>
      )}
    </>
  )
}

function SubmittedAtCell({
  result: { lateness, madeAtMs },
  submission,
  children,
}: {
  result: HomeworkResult
  submission: Submission
  children: ComponentChildren
}) {
  return (
    <td>
      {(submission.by === 'student' ? texts.online : texts.putIn)({ when: formatDateTime(submission.atMs) })}
      {lateness.is === 'in-time' ? (
        <small>{texts.inTime}</small>
      ) : (
        <Flag
          text={
            lateness.is === 'said-in-time'
              ? texts.reportedTime({ when: formatDateTime(madeAtMs) })
              : formatLateness(lateness.byMs)
          }
        />
      )}
      {lateness.is === 'changed-late' && (
        <small>{texts.firstInTime({ time: formatDateTime(submission.firstAtMs) })}</small>
      )}
      {children}
    </td>
  )
}

interface EarlierRoundProps extends Omit<ReplayCellProps, 'checked'> {
  code: string
  submission: Submission
  task: HomeworkTask
  scale: GradingScale
}

/** Shows the result of a round that a later submission replaced, and a link to its replay. */
function EarlierRound({ code, submission, task, scale, name, onWatch }: EarlierRoundProps) {
  const checked = useTimeSliced(() => verifyCodeInSteps(code, [task]), [code])
  return (
    <table class="homework-table">
      <TableHead titles={[texts.quality, texts.result, texts.replay]} />
      <tbody>
        <tr>
          <ResultCells scale={scale} grade={null} score={homeworkResultOf(task.exercise, submission)} />
          <ReplayCell name={name} checked={checked ?? undefined} onWatch={onWatch} />
        </tr>
      </tbody>
    </table>
  )
}

interface ReplayCellProps {
  name: string
  checked: CodeCheckResult | undefined
  onWatch: (accepted: AcceptedCode) => void
}

function ReplayCell({ name, checked, onWatch }: ReplayCellProps) {
  if (checked === undefined) return <td class="quiet">{texts.playing}</td>
  if (!checked.ok)
    return (
      <td>
        <small>
          {checked.refusal.code === 'other-version' ? texts.olderVersion : formatCodeRefusal(checked.refusal)}
          {checked.refusal.code === 'other-version' &&
            checked.refusal.simVersions !== undefined &&
            ` ${common.otherSimVersion(checked.refusal.simVersions)}`}
        </small>
      </td>
    )
  return (
    <td>
      <LinkButton label={`${texts.replay}: ${name}`} onClick={() => onWatch(checked)}>
        {texts.replay}
      </LinkButton>
    </td>
  )
}

/** Says how late a submission was: in hours up to two days, and then in days. */
function formatLateness(lateByMs: number): string {
  const hours = Math.ceil(lateByMs / HOUR_MS)
  return hours > 48 ? texts.daysLate({ days: Math.ceil(hours / 24) }) : texts.hoursLate({ hours })
}
