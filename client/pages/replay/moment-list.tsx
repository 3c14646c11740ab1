// The list beside a replay: the cluster's moments, or one node's answers below its score.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { formatCalculation, formatScoredMoves } from '#shared/describe/results.ts'
import { isolateDirection } from '#shared/i18n/direction.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { isAnsweredLate } from '#shared/sim/model/incident.ts'
import type { IncidentOutline } from '#shared/sim/model/incident.ts'
import { isOfEarlierRule } from '#shared/sim/model/results.ts'
import { showsAllScores } from '#shared/wire/recording-info.ts'
import type { ListedStint, RecordingInfo } from '#shared/wire/recording-info.ts'
import { texts as all } from '#text/replay'
import { texts as scoreTexts } from '#text/student-score'
import { LinkButton, SegmentedControl } from '../../components/controls.tsx'
import { useSize } from '../../components/hooks/use-size.ts'
import { Icon } from '../../components/icon.tsx'
import { ViolationGlyph } from '../../components/stage/glyphs.tsx'
import { isListedFault } from '../../model/cluster/listed-faults.ts'
import { readKey } from '../../model/read-key.ts'
import { titleOf } from '../../model/replay/moment.ts'
import type { ReplayNavigator } from '../../model/replay/navigator.ts'
import type { Period } from '../../model/replay/periods.ts'
import type { Player } from '../../model/replay/players.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'
import type { PlayerScore, Row } from '../../model/replay/rows.ts'
import { nameStoredMistake } from './account.tsx'
import './moment-list.css'

const texts = all.list

/** How a row reads. `tone` decides its icon, and `verdict` stands at its right end. */
export interface RowText {
  tone: 'fault' | 'bot' | 'harm' | 'wrong' | 'right' | 'neutral' | 'question' | 'bookmark' | 'leader'
  title: string
  note?: string | null
  verdict?: string | undefined
}

const ICONS = {
  fault: <i class="replay-fault-icon" />,
  bot: <Icon name="bot" sizePx={16} />,
  harm: <ViolationGlyph />,
  wrong: <Icon name="cross" sizePx={16} />,
  right: <Icon name="check" sizePx={16} />,
  neutral: null,
  question: <Icon name="help" sizePx={16} />,
  bookmark: <Icon name="flag" sizePx={16} />,
  leader: <Icon name="flag" sizePx={16} />,
} satisfies Record<RowText['tone'], ComponentChildren>

const PERIOD_TONES = {
  crashed: 'fault',
  paused: 'fault',
  'cut-off': 'fault',
  bot: 'bot',
  'earlier-student': 'bot',
  student: 'neutral',
} satisfies Record<Period['reason'], RowText['tone']>

/** Names one of several students of a node. */
function nameOf({ lists }: ReplayNavigator, player: Player | undefined): string {
  if (player?.isOwn) return texts.you
  if (player?.name) return isolateDirection(player.name)
  return lists.ownNode === null ? texts.student({ n: player?.number ?? 1 }) : texts.classmate
}

function describeHarm(
  { mission, evaluation }: ReplayRound,
  { node, violation, violationCount: count }: IncidentOutline,
): string {
  if (violation === null) return texts.complaint
  // The violations of an earlier round are not traced, so nothing is known about blame.
  if (node === null) return texts[evaluation === null ? 'untraced' : 'unblamed']({ count })
  return texts.violated({ name: invariantName(mission, violation.invariant), more: count - 1 })
}

function describeAnswer(decision: NodeDecision, isHarmful: boolean): RowText {
  const { kind, label, mistake, isCounted } = decision
  const verdict = mistake !== null && kind !== 'late' ? texts.verdicts[mistake.severity] : undefined
  const scored = mistake === null ? 'right' : 'wrong'
  const overdue = isAnsweredLate(decision) ? texts.answeredLate : texts.overdue
  return {
    tone: isHarmful ? 'harm' : isCounted ? scored : 'neutral',
    title: kind === 'late' ? overdue : label,
    note: isCounted ? (kind === 'warned' ? texts.withdrawn : null) : texts.unscored,
    verdict: isHarmful && isCounted && mistake === null ? texts.verdicts.right : verdict,
  }
}

/** Describes a stored answer. A button's label depends on the node's state, so the action's code stands. */
export function describeStored(missionId: string, { answer }: Extract<Row, { kind: 'stored' }>): RowText {
  return {
    tone: answer.mistake === undefined ? 'right' : 'wrong',
    title: answer.choice === 'nothing' ? texts.wait : answer.choice.replaceAll('-', ' '),
    note: [nameStoredMistake(missionId, answer), answer.wasWithdrawn && texts.withdrawn].filter(Boolean).join(' · '),
    verdict: answer.mistake && texts.verdicts[answer.mistake.severity],
  }
}

/** Returns the words of a row. */
export function describeRow(navigator: ReplayNavigator, row: Row): RowText {
  const { mission } = navigator.round
  switch (row.kind) {
    case 'fault':
      return {
        tone: 'fault',
        title: row.label,
        note: row.fault.endedMs === null ? texts.untilEnd : texts.until(row),
      }
    case 'state': {
      const { node, state } = row.segment
      return row.leadership === 'gained'
        ? { tone: 'leader', title: texts.leads({ node, label: state?.label ?? '', hasLabel: Boolean(state?.label) }) }
        : { tone: 'neutral', title: texts.stopsLeading({ node }) }
    }
    case 'fact': {
      const name = row.fact.kind === 'violated' ? invariantName(mission, row.fact.invariant) : ''
      return { tone: 'harm', title: texts.violated({ name, more: 0 }) }
    }
    case 'period':
      return {
        tone: PERIOD_TONES[row.period.reason],
        title:
          row.period.reason === 'student'
            ? texts.periods.student({ name: nameOf(navigator, row.period.player) })
            : texts.periods[row.period.reason],
        note: texts.until(row),
      }
    case 'incident':
      return { tone: 'harm', title: titleOf(navigator, row.outline), note: describeHarm(navigator.round, row.outline) }
    case 'question':
      return { tone: 'question', title: texts.question, note: row.question.question }
    case 'bookmark':
      return { tone: 'bookmark', title: texts.bookmark, note: row.text }
    case 'answer':
      return describeAnswer(row.decision, row.isHarmful)
    case 'stored':
      return describeStored(mission.id, row)
  }
}

/** The contents of a row. */
export function RowContent({ atMs, text: { tone, title, note, verdict } }: { atMs: number; text: RowText }) {
  return (
    <>
      <time class="mono">{formatClock(atMs, 'm:ss')}</time> <span class="replay-row-icon">{ICONS[tone]}</span>{' '}
      <span class="replay-row-words">
        <b>{title}</b> {note && <small>{note}</small>}
      </span>{' '}
      {verdict !== undefined && <span class="replay-row-verdict">{verdict}</span>}
      {(tone === 'right' || (tone === 'harm' && verdict !== undefined)) && (
        <span class="sr-only"> {texts.tones[tone]}</span>
      )}
    </>
  )
}

interface ScoreLineProps
  extends Pick<PlayerScore, 'score'>, Partial<Pick<PlayerScore, 'elsewhereCount' | 'isPartial'>> {
  player: Pick<Player, 'node' | 'name'> & Partial<Player>
  /** Goes to the student's answers at another seat. */
  onOpen?: (id: string, listed: ListedStint) => void
}

/** A student's score with the counts behind it. */
export function ScoreLine({ player, score, elsewhereCount = 0, isPartial, onOpen }: ScoreLineProps) {
  const { node, name, number, elsewhere = [] } = player
  const { percent, moves, shortfall } = score
  const remark = isOfEarlierRule(moves)
    ? scoreTexts.earlierRule
    : shortfall === 'away'
      ? scoreTexts.shortfall.away
      : null
  return (
    <p class="replay-score">
      <b>
        <bdi>{name ?? (number ? texts.nodeStudent({ node, n: number }) : texts.node({ node }))}</bdi>:{' '}
        {percent === null ? texts.noScore : texts.score({ percent })}
      </b>{' '}
      <span>{formatScoredMoves(moves)}</span> <small>{remark ?? formatCalculation(moves)}</small>{' '}
      {isPartial && <small>{texts.partial}</small>}
      {elsewhereCount > 0 && (
        <small>
          {texts.elsewhere({ count: elsewhereCount })}{' '}
          {elsewhere.map(({ id, cluster, ...listed }) => (
            <>
              <LinkButton onClick={() => onOpen?.(id, listed)}>{texts.seat({ ...listed, cluster })}</LinkButton>{' '}
            </>
          ))}
        </small>
      )}
    </p>
  )
}

/** Says why a node's tab lists the cluster's moments. Returns null if it lists answers. */
function describeMissingAnswers({ lists, position: { node, listsCluster } }: ReplayNavigator): string | null {
  const answers = lists.answersOf(node)
  if (listsCluster || answers?.scored) return null
  if (answers !== null) return answers.scores.length === 0 ? texts.notKnown : texts.notStored
  return lists.playersOf(node).length === 0 ? texts.bot({ node }) : texts.onlyOwn
}

/** Scrolls a row into its list, and leaves the page where it is. */
function scrollIntoList(list: HTMLElement, item: HTMLElement): void {
  const isVisible =
    item.offsetTop >= list.scrollTop && item.offsetTop + item.offsetHeight <= list.scrollTop + list.clientHeight
  if (!isVisible) list.scrollTop = item.offsetTop - list.clientHeight / 3
}

interface RowsProps {
  navigator: ReplayNavigator
  onChosen: () => void
  /** Notes that scroll with the rows, below the last. */
  children: ComponentChildren
}

/** The rows, as one tab stop in which Up and Down choose. A line marks the cursor while no row is chosen. */
function Rows({ navigator, onChosen, children }: RowsProps) {
  const { rows, position } = navigator
  const list = useRef<HTMLDivElement>(null)
  // The lanes take their room only after the first layout.
  const { height } = useSize(list)
  const chosen = rows.find(({ id }) => id === position.row?.id)
  const upcoming = chosen === undefined ? rows.find(({ atMs }) => atMs > position.atMs) : undefined
  const tabStop = chosen ?? upcoming ?? rows.at(-1)
  useLayoutEffect(() => {
    const item = list.current?.querySelector<HTMLElement>('[tabindex="0"]')
    if (list.current === null || !item) return
    scrollIntoList(list.current, item)
    if (list.current.contains(document.activeElement)) item.focus({ preventScroll: true })
  }, [tabStop, position.listsCluster, height])
  const onKeyDown = (event: KeyboardEvent): void => {
    const key = readKey(event)
    if (key !== 'ArrowDown' && key !== 'ArrowUp') return
    event.preventDefault()
    navigator.chooseAdjacent(key === 'ArrowDown' ? 1 : -1)
  }
  return (
    <div class="replay-scroller" ref={list}>
      {rows.length === 0 && <p class="replay-list-note">{texts.empty}</p>}
      <ol class="replay-rows" onKeyDown={onKeyDown}>
        {rows.map(row => {
          const text = describeRow(navigator, row)
          const choose = (): void => {
            navigator.choose(row)
            onChosen()
          }
          return (
            <li key={row.id} class={row === upcoming ? 'is-upcoming' : undefined}>
              <button
                type="button"
                class="replay-row"
                data-row={row.id}
                data-tone={text.tone}
                aria-current={row === chosen || undefined}
                tabIndex={row === tabStop ? 0 : -1}
                onClick={choose}
              >
                <RowContent atMs={row.atMs} text={text} />
              </button>
            </li>
          )
        })}
      </ol>
      {children}
    </div>
  )
}

const CLUSTER = ''

interface MomentListProps extends Required<Pick<ScoreLineProps, 'onOpen'>> {
  navigator: ReplayNavigator
  info: RecordingInfo | null
  /** Called after a row was pressed. */
  onChosen: () => void
}

/** Chooses the cluster or a node. */
export function NodeTabs({ navigator }: { navigator: ReplayNavigator }) {
  const { node, listsCluster } = navigator.position
  const { nodes } = navigator.round.replayed.recording.header
  return (
    <div class="replay-tabs">
      <SegmentedControl
        label={texts.tabs}
        value={listsCluster ? CLUSTER : node}
        options={[{ value: CLUSTER, label: texts.cluster }, ...nodes.map(id => ({ value: id, label: id }))]}
        onChange={value => navigator.chooseNode(value === CLUSTER ? null : value)}
      />
    </div>
  )
}

/** The moments of the chosen tab. */
export function MomentList({ navigator, info, onChosen, onOpen }: MomentListProps) {
  const { lists, listsUnscored } = navigator
  const { node, listsCluster } = navigator.position
  const answers = listsCluster ? null : lists.answersOf(node)
  const missing = describeMissingAnswers(navigator)
  return (
    <nav class="replay-list" aria-label={texts.label}>
      {answers?.scores.map(score => (
        <ScoreLine {...score} onOpen={onOpen} />
      ))}
      {missing !== null && <p class="replay-list-note">{missing}</p>}
      <Rows navigator={navigator} onChosen={onChosen}>
        {listsCluster && lists.otherMistakeCount > 0 && (
          <p class="replay-list-note">
            {texts.otherMistakes({ count: lists.otherMistakeCount })} {showsAllScores(info) && texts.chooseNode}
          </p>
        )}
        {listsCluster && !navigator.round.observer.faults.every(isListedFault) && (
          <p class="replay-list-note">{texts.adversary}</p>
        )}
      </Rows>
      {answers !== null && answers.unscored.length > 0 && (
        <p class="replay-list-note">
          <LinkButton onClick={() => (listsUnscored.value = !listsUnscored.value)}>
            {listsUnscored.value ? texts.hideUnscored : texts.showUnscored}
          </LinkButton>
        </p>
      )}
    </nav>
  )
}
