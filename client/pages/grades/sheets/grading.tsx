import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { latenessAt } from '#shared/lesson/homework/result.ts'
import { belongsToExercise } from '#shared/wire/homework.ts'
import { GRADE_LEVELS, gradingStatusOf } from '#shared/wire/work.ts'
import type { GradeLevel, GradeRequest, SubmittedPiece } from '#shared/wire/work.ts'
import { useShortcutKeys } from '../../../components/hooks/use-keys.ts'
import { Button, Notice } from '../../../components/index.ts'
import { ExampleSheetButton } from '../../../components/sheets/editor/example.tsx'
import { EarlierVersionsButton } from '../../../components/sheets/earlier-versions.tsx'
import { FilledSheet } from '../../../components/sheets/filled-sheet.tsx'
import { RubricChecklist } from '../../../components/sheets/rubric.tsx'
import type { ClassAccess } from '../../../link/api/access.ts'
import { nextUngraded } from '../../../model/grading/grading-queues.ts'
import type { GradingQueue } from '../../../model/grading/grading-queues.ts'
import { language } from '#language'
import { texts as all } from '#text/grades'
import { findPieceInUrl } from '../piece-url.ts'
import { StudentName } from '../../../components/roster/student-name.tsx'
import { FEEDBACK_INPUT_ID, GradeButtons } from './grade-buttons.tsx'
import { formatGradingStatus, SubmissionList } from './submission-list.tsx'
import { RoundSummary } from './round-summary.tsx'
import { isWorkedExample, parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { SheetWorkParseResult } from '#shared/lesson/sheets/sheet-work.ts'
import { fetchSubmission } from '../../../link/api/work.ts'
import type { ClassWorkProps } from '../../../link/api/work.ts'
import { submissionKey } from '../../../model/grading/outbox.ts'
import type { GradeOutbox } from '../../../model/grading/outbox.ts'
import { readKey } from '../../../model/read-key.ts'

/** A worksheet's content and its submission number, which may be later than the one requested. */
interface FetchedSheet {
  n: number
  parsed: SheetWorkParseResult
}

const keyOf = (piece: SubmittedPiece | null): string =>
  piece === null ? '' : `${submissionKey(piece)} ${piece.submission.n}`

/**
 * Fetches the submitted worksheet that is open, and prefetches the next one. `sheet` is null until it has loaded. If
 * the request failed, `errorText` is set and `again` retries it.
 */
function useSubmittedSheet(
  access: ClassAccess,
  open: SubmittedPiece | null,
  next: SubmittedPiece | null,
): { sheet: FetchedSheet | null; errorText: string | null; again: () => void } {
  const [fetched, setFetched] = useState<ReadonlyMap<string, FetchedSheet | string>>(new Map())
  const fetchSheet = async (piece: SubmittedPiece | null): Promise<void> => {
    if (piece === null || typeof fetched.get(keyOf(piece)) === 'object') return
    const response = await fetchSubmission(access, piece)
    const sheet = response.ok
      ? { n: response.value.submission.n, parsed: parseSheetWork(response.value.content) }
      : response.reason
    setFetched(previous =>
      typeof previous.get(keyOf(piece)) === 'object' ? previous : new Map(previous).set(keyOf(piece), sheet),
    )
  }
  useEffect(() => void fetchSheet(open), [keyOf(open)])
  useEffect(() => void fetchSheet(next), [keyOf(next)])
  const entry = fetched.get(keyOf(open))
  return {
    sheet: typeof entry === 'object' ? entry : null,
    errorText: typeof entry === 'string' ? entry : null,
    again: () => void fetchSheet(open),
  }
}

const texts = all.sheets
const dateTimeFormat = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' })

/** Returns true if the element handles arrow keys itself. */
const usesArrowKeys = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('select, [role="radiogroup"]') !== null

interface GradingProps extends Pick<ClassWorkProps, 'access' | 'work'> {
  pile: GradingQueue
  outbox: GradeOutbox
  saveGrade: (piece: SubmittedPiece, grade: GradeRequest) => void
}

/** Grades the submissions of one worksheet: the list of students, the open submission, and the grade buttons. */
export function GradingView({ access, work, pile: { submissions, sheet: sheetId }, outbox, saveGrade }: GradingProps) {
  const { students, exercises } = work
  // A snapshot from when the piece was opened, so that a resubmission does not change it while it is being read.
  const [opened, setOpened] = useState(
    () => findPieceInUrl(submissions) ?? nextUngraded(submissions, null) ?? submissions[0] ?? null,
  )
  const [visited, setVisited] = useState<readonly string[]>([])
  const [statusText, setStatusText] = useState('')
  const index = submissions.findIndex(({ student }) => student === opened?.student)
  const piece = submissions[index]
  const next = nextUngraded(submissions, opened?.student ?? null)
  const { sheet, errorText, again: retry } = useSubmittedSheet(access, opened, next)
  const nameOf = ({ student }: SubmittedPiece): string => students.find(({ id }) => id === student)?.name ?? ''
  const isCurrent = sheet !== null && sheet.n === piece?.submission.n
  const feedback = piece === undefined ? '' : outbox.feedbackFor(piece)
  const previous = submissions.find(({ student }) => student === visited.at(-1)) ?? submissions[index - 1]

  // Focus the worksheet so that keys scroll it, unless a list or the tab bar is using the arrow keys.
  const sheetRef = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    if (!usesArrowKeys(document.activeElement)) sheetRef.current?.focus({ preventScroll: true })
  }, [opened])

  const open = (other: SubmittedPiece | null | undefined): void => {
    if (other === null || other === undefined) return
    if (piece !== undefined && other !== piece) setVisited([...visited, piece.student])
    setOpened(other)
  }
  const back = (): void => {
    if (previous === undefined) return
    setVisited(visited.slice(0, -1))
    setOpened(previous)
  }
  const save = (level: GradeLevel | null): void => {
    if (piece === undefined || !isCurrent) return
    saveGrade(piece, { of: sheet.n, level, line: feedback.trim() })
    setStatusText(texts.justNow({ name: nameOf(piece), level: level === null ? texts.ungraded : texts.levels[level] }))
  }
  const gradeAndAdvance = (level: GradeLevel): void => {
    if (!isCurrent) return
    save(level)
    open(next)
  }
  useShortcutKeys(event => {
    const { target } = event
    const key = readKey(event)
    const level = GRADE_LEVELS[Number(key) - 1]
    if (level !== undefined) gradeAndAdvance(level)
    else if (key.toLowerCase() === 'l') document.getElementById(FEEDBACK_INPUT_ID)?.focus()
    else if (key === 'ArrowLeft' && !usesArrowKeys(target)) back()
    else if (key === 'ArrowRight' && !usesArrowKeys(target)) open(submissions[index + 1])
    else return
    event.preventDefault()
  })

  const list = (
    <SubmissionList pieces={submissions} students={students} openStudent={piece?.student ?? null} onOpen={open} />
  )
  if (piece === undefined) return list
  const dueAtMs = exercises.find(exercise => belongsToExercise(exercise, piece.item))?.dueAtMs
  const isGraded = gradingStatusOf(piece) === 'marked'
  return (
    <>
      {list}
      <section class="marking-sheet" key={piece.student} ref={sheetRef} tabIndex={0} aria-labelledby="marking-name">
        <header>
          <h2 id="marking-name">
            <StudentName student={students.find(({ id }) => id === piece.student) ?? { name: '' }} among={students} />
          </h2>
          <span class="quiet">
            {formatGradingStatus(piece)} · {texts.submittedAt({ time: dateTimeFormat.format(piece.submission.atMs) })}
          </span>
          <span class="marking-turn">
            <Button
              icon="left"
              title={texts.backKey}
              disabledReason={previous === undefined ? texts.first : null}
              onClick={back}
            >
              {texts.back}
            </Button>
            <Button
              iconAfter="right"
              title={texts.nextKey}
              disabledReason={index === submissions.length - 1 ? texts.last : null}
              onClick={() => open(submissions[index + 1])}
            >
              {texts.next}
            </Button>
          </span>
        </header>
        {sheet !== null && piece.submission.n > sheet.n && (
          <Notice action={<Button onClick={() => setOpened(piece)}>{texts.readNew}</Button>}>{texts.again}</Notice>
        )}
        {isCurrent && piece.grade !== null && !isGraded && (
          <Notice>{texts.changedSince({ level: texts.levels[piece.grade.level] })}</Notice>
        )}
        {dueAtMs !== undefined && latenessAt(dueAtMs, piece.submission).is === 'changed-late' && (
          <Notice>{texts.changedLate({ time: dateTimeFormat.format(piece.submission.firstAtMs) })}</Notice>
        )}
        {piece.submission.n > 1 && <EarlierVersionsButton access={access} piece={piece} dueAtMs={dueAtMs} />}
        {errorText !== null && (
          <Notice kind="error" action={<Button onClick={retry}>{texts.tryAgain}</Button>}>
            {errorText}
          </Notice>
        )}
        {sheet?.parsed.ok === false && <Notice kind="error">{sheet.parsed.error}</Notice>}
        {sheet?.parsed.ok === true && sheet.parsed.work.from !== null && (
          <Notice kind="info">{texts.unverified}</Notice>
        )}
        {sheet?.parsed.ok === true && isWorkedExample(sheet.parsed.work) && <Notice>{texts.workedExample}</Notice>}
        {sheet?.parsed.ok === true && <FilledSheet work={sheet.parsed.work} isGrading />}
      </section>
      <aside class="marking-side" aria-label={texts.side}>
        <GradeButtons
          sheet={sheetId}
          currentLevel={isGraded ? (piece.grade?.level ?? null) : null}
          canGrade={isCurrent}
          feedback={feedback}
          onFeedbackInput={text => outbox.setFeedback(piece, text)}
          onFeedbackBlur={() => {
            if (isGraded && piece.grade !== null && piece.grade.line !== feedback.trim()) save(piece.grade.level)
          }}
          onGrade={gradeAndAdvance}
          onClearGrade={() => save(null)}
        />
        <p role="status" class="marking-said">
          {statusText} {next === null && isGraded && <b>{texts.allGraded}</b>}
        </p>
        {sheet?.parsed.ok === true && (
          <>
            {!isWorkedExample(sheet.parsed.work) && <RubricChecklist work={sheet.parsed.work} isGrading />}
            <ExampleSheetButton sheet={sheet.parsed.work.sheet} label={texts.model} />
            <RoundSummary from={sheet.parsed.work.from} />
          </>
        )}
      </aside>
    </>
  )
}
