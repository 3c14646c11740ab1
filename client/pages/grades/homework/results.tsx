import type { ComponentChildren } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { toPeople } from '#shared/classroom/confirmed-names.ts'
import type { Person } from '#shared/classroom/confirmed-names.ts'
import type { AcceptedCode, CodeCheckResult } from '#shared/lesson/homework/check.ts'
import type { HomeworkTask } from '#shared/lesson/homework/code/solution.ts'
import { findCopiedAttempts } from '#shared/lesson/homework/plagiarism.ts'
import { homeworkResultOf } from '#shared/lesson/homework/result.ts'
import type { HomeworkResult } from '#shared/lesson/homework/result.ts'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { createResultLookup } from '#shared/lesson/term/work-result.ts'
import { exerciseItemsOf } from '#shared/wire/homework.ts'
import type { Submission } from '#shared/wire/work.ts'
import { texts as gradeText } from '#text/grades'
import { texts as termText } from '#text/lesson/term'
import { formatDateTime } from '../../../components/homework/exercise-text.ts'
import { formatLevel } from '../../../components/homework/grade-text.ts'
import { useTimeSliced } from '../../../components/hooks/use-time-sliced.ts'
import { EarlierVersionsButton } from '../../../components/sheets/earlier-versions.tsx'
import { Icon } from '../../../components/icon.tsx'
import { Notice } from '../../../components/notice.tsx'
import { texts as tabTexts } from '#text/homework-tab'
import { language } from '#language'
import { StudentName } from '../../../components/roster/student-name.tsx'
import { openAttempt, useReplayResults } from '../attempt-replay.tsx'
import { saveGrade } from '../grade-outbox.ts'
import { explainScore, WorkDialog } from '../work-dialog.tsx'
import { formatCodeRefusal } from './import-code.ts'
import { verifyCodeInSteps } from '#shared/lesson/homework/check.ts'
import type { ClassWorkProps } from '../../../api/work.ts'
import { texts as common } from '#text/common'
import { LinkButton, TableHead } from '../../../components/index.ts'

const texts = tabTexts.results
const HOUR_MS = 3_600_000

/** Lists the students who submitted an exercise, with the result of replaying their round, and those who did not. */
export function ExerciseResults({ task, ...props }: ClassWorkProps & { task: HomeworkTask }) {
  const { access, work } = props
  const { exercise } = task
  const { scale = DEFAULT_SCALE } = work
  const [item, ...sheetItems] = exerciseItemsOf(exercise)
  const [errorText, setErrorText] = useState<string | null>(null)
  const [opened, setOpened] = useState<Person | null>(null)
  const { compare } = new Intl.Collator(language)
  const students = toPeople(work.students).toSorted((a, b) => compare(a.name, b.name))
  const names = new Map(students.map(({ id, name }) => [id, name]))
  const resultOf = useMemo(() => createResultLookup(work, scale), [work])
  const all = students.map(student => ({ student, ...resultOf(student, item) }))
  const replayed = useReplayResults(
    access,
    task,
    all.flatMap(({ piece }) => piece ?? []),
  )
  const rows = all.flatMap(({ piece, ...row }) => (piece === null ? [] : { ...row, piece, checked: replayed(piece) }))
  const missing = all.filter(({ piece }) => piece === null)
  const attempts = rows.flatMap(({ student, checked }) =>
    checked?.ok === true ? [[student.id, checked.solution.seed] as const] : [],
  )
  const duplicates = useMemo(() => findCopiedAttempts(new Map(attempts)), [work, attempts.length])
  const watch = (accepted: AcceptedCode): void => void openAttempt(accepted).then(setErrorText)
  return (
    <>
      <p>{texts.rule}</p>
      {errorText !== null && <Notice kind="error">{errorText}</Notice>}
      {rows.length > 0 && (
        <table class="homework-table">
          <TableHead titles={[texts.name, texts.grade, texts.score, texts.received, texts.sheets, texts.replay]} />
          <tbody>
            {rows.map(({ student, piece, status, newerSubmission, newerPoints, checked }) => {
              const { submission, grade } = piece
              const result = homeworkResultOf(exercise, submission)
              const newerResult = newerSubmission && homeworkResultOf(exercise, newerSubmission)
              const duplicateNames = (duplicates.get(student.id) ?? [])
                .flatMap(id => names.get(id) ?? [])
                .toSorted(compare)
              const sheets = sheetItems.flatMap(sheet => resultOf(student, sheet).piece ?? [])
              const lateSheets = sheets.filter(
                candidate => result.lateness.is === 'in-time' && candidate.submission.atMs > exercise.dueAtMs,
              )
              return (
                <tr key={student.id}>
                  <th scope="row">
                    <StudentName student={student} among={students} />
                    {duplicateNames.length > 0 && <Flag text={texts.sameAs({ names: duplicateNames.join(', ') })} />}
                  </th>
                  <td>
                    <b>{status === 'excused' ? termText.statuses.excused : formatLevel(result, scale, grade)}</b>{' '}
                    <LinkButton
                      opensDialog
                      label={`${texts.change}: ${student.name}`}
                      onClick={() => setOpened(student)}
                    >
                      {texts.change}
                    </LinkButton>
                    {grade !== null && status !== 'excused' && (
                      <small>
                        {status === 'changed'
                          ? texts.yourGrade
                          : texts.overridden({ automatic: formatLevel(result, scale) })}{' '}
                        {grade.line !== '' && <q dir="auto">{grade.line}</q>}
                      </small>
                    )}
                    {newerResult !== undefined && (
                      <Flag text={texts.newerAttempt({ grade: formatLevel(newerResult, scale) })} />
                    )}
                    {newerPoints !== undefined && (
                      <LinkButton
                        label={`${gradeText.work.useAutomatic}: ${student.name}`}
                        onClick={() => saveGrade(props, piece, { of: submission.n, level: null, line: '' })}
                      >
                        {gradeText.work.useAutomatic}
                      </LinkButton>
                    )}
                  </td>
                  <ScoreCell score={result} />
                  <SubmittedAtCell result={result} submission={submission}>
                    {submission.n > 1 && (
                      <EarlierVersionsButton
                        access={access}
                        piece={piece}
                        dueAtMs={exercise.dueAtMs}
                        renderRound={(code, earlier) => (
                          <EarlierRound
                            code={code}
                            submission={earlier}
                            scale={scale}
                            task={task}
                            name={student.name}
                            onWatch={watch}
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
                  <ReplayCell name={student.name} checked={checked} onWatch={watch} />
                </tr>
              )
            })}
          </tbody>
        </table>
      )}
      {rows.length === 0 && <p class="quiet">{texts.nobody}</p>}
      {missing.length > 0 && (
        <p class="homework-missing">
          <span class="quiet">{texts.missing}</span>
          {missing.map(({ student, status }) => (
            <LinkButton key={student.id} opensDialog onClick={() => setOpened(student)}>
              {status === 'excused' ? texts.excused({ name: student.name }) : student.name}
            </LinkButton>
          ))}
        </p>
      )}
      {opened !== null && (
        <WorkDialog {...props} student={opened.id} item={item} scale={scale} onClose={() => setOpened(null)} />
      )}
    </>
  )
}

const Flag = ({ text }: { text: string }) => (
  <small class="homework-flag">
    <Icon name="flag" /> {text}
  </small>
)

const ScoreCell = ({ score }: { score: HomeworkResult }) => (
  <td>
    <b>{score.quality ?? '–'}</b>
    <small>{explainScore(score).join(' ')}</small>
  </td>
)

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
  const score = homeworkResultOf(task.exercise, submission)
  return (
    <table class="homework-table">
      <TableHead titles={[texts.grade, texts.score, texts.replay]} />
      <tbody>
        <tr>
          <td>{formatLevel(score, scale)}</td>
          <ScoreCell score={score} />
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
