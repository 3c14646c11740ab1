import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { GRADE_LEVELS, gradingStatusOf } from '#shared/wire/work.ts'
import type { ClassWork, SubmittedPiece, GradeLevel, GradeRequest } from '#shared/wire/work.ts'
import { useKeys } from '../../../components/hooks/use-keys.ts'
import { Button, Notice } from '../../../components/index.ts'
import { Example } from '../../../components/sheets/desk/example.tsx'
import { FilledSheet } from '../../../components/sheets/filled-sheet.tsx'
import { Counted } from '../../../components/sheets/rubric.tsx'
import type { Access } from '../../../link/api/access.ts'
import { nextWaiting } from '../../../model/marks/piles.ts'
import type { Pile } from '../../../model/marks/piles.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/marks.ts'
import { pieceInAddress } from '../piece-address.ts'
import { LINE_ID, MarkKeys } from './mark-keys.tsx'
import { PileList, formatGradingStatus } from './pile-list.tsx'
import { TheirRound } from './their-round.tsx'
import { useSheet } from './use-sheet.ts'

const texts = all.sheets
const timeOf = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' })

/** Returns true if the element handles arrow keys itself. */
const hasArrows = (target: EventTarget | null): boolean =>
  target instanceof Element && target.closest('select, [role="radiogroup"]') !== null

interface MarkingProps {
  access: Access
  pile: Pile
  students: ClassWork['students']
  give: (piece: SubmittedPiece, wanted: GradeRequest) => void
}

/** Grades the submissions of one worksheet: the list of students, the open submission, and the grade buttons. */
export function Marking({ access, pile: { pieces, sheet: sheetId }, students, give }: MarkingProps) {
  // A snapshot from when the piece was opened, so that a resubmission does not change it while it is being read.
  const [opened, setOpened] = useState(() => pieceInAddress(pieces) ?? nextWaiting(pieces, null) ?? pieces[0] ?? null)
  const [trail, setTrail] = useState<readonly string[]>([])
  const [lines, setLines] = useState<ReadonlyMap<string, string>>(new Map())
  const [statusText, setStatusText] = useState('')
  const at = pieces.findIndex(({ student }) => student === opened?.student)
  const piece = pieces[at]
  const next = nextWaiting(pieces, opened?.student ?? null)
  const { sheet, trouble, again } = useSheet(access, opened, next)
  const nameOf = ({ student }: SubmittedPiece): string => students.find(({ id }) => id === student)?.name ?? ''
  const isCurrent = sheet !== null && sheet.n === piece?.submission.n
  const line = lines.get(piece?.student ?? '') ?? piece?.grade?.line ?? ''
  const before = pieces.find(({ student }) => student === trail.at(-1)) ?? pieces[at - 1]

  // Focus the worksheet so that keys scroll it, unless a list or the tab bar is using the arrow keys.
  const paper = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    if (!hasArrows(document.activeElement)) paper.current?.focus({ preventScroll: true })
  }, [opened])

  const open = (other: SubmittedPiece | null | undefined): void => {
    if (other === null || other === undefined) return
    if (piece !== undefined && other !== piece) setTrail([...trail, piece.student])
    setOpened(other)
  }
  const back = (): void => {
    if (before === undefined) return
    setTrail(trail.slice(0, -1))
    setOpened(before)
  }
  const save = (level: GradeLevel | null): void => {
    if (piece === undefined || !isCurrent) return
    give(piece, { of: sheet.n, level, line: line.trim() })
    setStatusText(texts.justNow(nameOf(piece), level === null ? texts.unmarked : texts.levels[level]))
  }
  const mark = (level: GradeLevel): void => {
    if (!isCurrent) return
    save(level)
    open(next)
  }
  useKeys(event => {
    const { key, target } = event
    const level = GRADE_LEVELS[Number(key) - 1]
    if (level !== undefined) mark(level)
    else if (key.toLowerCase() === 'l') document.getElementById(LINE_ID)?.focus()
    else if (key === 'ArrowLeft' && !hasArrows(target)) back()
    else if (key === 'ArrowRight' && !hasArrows(target)) open(pieces[at + 1])
    else return
    event.preventDefault()
  })

  const list = <PileList pieces={pieces} students={students} open={piece?.student ?? null} onOpen={open} />
  if (piece === undefined) return list
  const isMarked = gradingStatusOf(piece) === 'marked'
  return (
    <>
      {list}
      <section class="marking-sheet" key={piece.student} ref={paper} tabIndex={0} aria-labelledby="marking-name">
        <header>
          <h2 id="marking-name">
            <bdi>{nameOf(piece)}</bdi>
          </h2>
          <span class="quiet">
            {formatGradingStatus(piece)} · {texts.handedAt(timeOf.format(piece.submission.atMs))}
          </span>
          <span class="marking-turn">
            <Button
              icon="left"
              title={texts.backKey}
              refusal={before === undefined ? texts.first : null}
              onClick={back}
            >
              {texts.back}
            </Button>
            <Button
              iconAfter="right"
              title={texts.nextKey}
              refusal={at === pieces.length - 1 ? texts.last : null}
              onClick={() => open(pieces[at + 1])}
            >
              {texts.next}
            </Button>
          </span>
        </header>
        {sheet !== null && piece.submission.n > sheet.n && (
          <Notice action={<Button onClick={() => setOpened(piece)}>{texts.readNew}</Button>}>{texts.again}</Notice>
        )}
        {isCurrent && piece.grade !== null && !isMarked && (
          <Notice>{texts.changedSince(texts.levels[piece.grade.level])}</Notice>
        )}
        {trouble !== null && (
          <Notice kind="error" action={<Button onClick={again}>{texts.tryAgain}</Button>}>
            {trouble}
          </Notice>
        )}
        {sheet?.read.ok === false && <Notice kind="error">{sheet.read.error}</Notice>}
        {sheet?.read.ok === true && <FilledSheet work={sheet.read.work} isMarking />}
      </section>
      <aside class="marking-side" aria-label={texts.side}>
        <MarkKeys
          sheet={sheetId}
          given={isMarked ? (piece.grade?.level ?? null) : null}
          canMark={isCurrent}
          line={line}
          onLine={text => setLines(new Map(lines).set(piece.student, text))}
          onLineDone={() => {
            if (isMarked && piece.grade !== null && piece.grade.line !== line.trim()) save(piece.grade.level)
          }}
          onMark={mark}
          onTakeBack={() => save(null)}
        />
        <p role="status" class="marking-said">
          {statusText} {next === null && isMarked && <b>{texts.allMarked}</b>}
        </p>
        {sheet?.read.ok === true && (
          <>
            <Counted work={sheet.read.work} isMarking />
            <Example sheet={sheet.read.work.sheet} label={texts.model} />
            <TheirRound from={sheet.read.work.from} />
          </>
        )}
      </aside>
    </>
  )
}
