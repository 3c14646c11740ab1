// Works out what a replay shows at a position: the node's screen, the decision or incident, and the headline.

import { subjectOf } from '#shared/analysis/incidents/involvement.ts'
import { untracedIncidents } from '#shared/analysis/incidents/untraced.ts'
import { describeFact, describeViolation } from '#shared/describe/facts.ts'
import { describeFault } from '#shared/describe/faults.ts'
import { incidentTitle } from '#shared/describe/incident.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { withOwnNode } from '#shared/describe/own-node.ts'
import type { Segment } from '#shared/review/lanes.ts'
import type { MarkedOption } from '#shared/review/moments/marked-options.ts'
import type { DecisionMoment, NodeScreen } from '#shared/review/moments/moments.ts'
import { drawScreen } from '#shared/review/moments/pictures.ts'
import type { Story } from '#shared/review/story/story.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Incident, IncidentOutline } from '#shared/sim/model/incident.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { isPress } from '#shared/sim/model/view/contribution.ts'
import { texts as all } from '#text/replay'
import { isListedFault } from '../cluster/listed-faults.ts'
import { describeState } from '../lanes/overview.ts'
import type { Position } from './navigator.ts'
import type { Period } from './periods.ts'
import type { ReplayRound } from './replay.ts'
import { describeChange, describeListedFault } from './replay-text.ts'
import type { ReplayLists } from './rows.ts'

const texts = all.headline

/** The contents of both panes. */
export interface ShownMoment {
  /** Empty if nothing in particular is going on. */
  headline: string
  /** A line below the headline. */
  detail?: string
  /** Says who was behind a change of state. It could identify a cluster, so a projector omits it. */
  author?: string
  /** Null for an earlier round, and in the overview. */
  screen: NodeScreen | null
  /** Null unless the chosen row is a decision. */
  decision: DecisionMoment | null
  /** The marked options of the card, if it was answered at this moment. */
  options: readonly MarkedOption[] | null
  incident: Incident | null
  /** The key, Paxos instance or peer that the card or the incident is about, if any. */
  subject: string | null
}

/** What a moment is computed from. */
interface Source {
  round: ReplayRound
  lists: ReplayLists
  featured: Story | null
}

/** Returns an incident's title. The mission may no longer know the mistake of the story that was stored. */
export const titleOf = ({ round, lists, featured }: Source, outline: IncidentOutline): string =>
  outline === featured?.incident
    ? featured.title
    : withOwnNode(lists.ownNodeAt(outline.decision.atMs), () => incidentTitle(outline, round.mission))

function completeIncident({ round, featured }: Source, outline: IncidentOutline): Incident | null {
  if (outline === featured?.incident) return featured.incident
  const incidents = round.evaluation?.incidents
  return (
    incidents?.complete(outline) ??
    untracedIncidents(round.replayed.violations).find(({ id }) => id === outline.id) ??
    null
  )
}

/** Returns the subject of the card on a screen, from the decision that answered it. */
function subjectOfCard({ mission, evaluation, moments }: ReplayRound, screen: NodeScreen | null): string | null {
  if (!screen?.situation || evaluation === null) return null
  const { self, situation, atMs } = screen
  const answer = moments?.decisionsOf(self.id).find(other => other.atMs >= atMs && other.card?.key === situation.key)
  const fact = evaluation.trace.facts[answer?.fact ?? -1]
  return fact === undefined ? null : subjectOf(mission, evaluation.trace, fact, null, answer?.request)
}

/** Returns the subject that a screen's board shows, if it names one. */
function subjectOfBoard({ mission }: ReplayRound, screen: NodeScreen | null): string | undefined {
  if (screen?.state !== 'ok' || mission.view.badgeOfSubject === undefined) return undefined
  return drawScreen(mission, screen, COMPACT_BOARD, { isOwn: false, names: {} }).subject
}

/** Its headline names no fault, because a reader would take that fault for the cause of whatever happens. */
const overviewMoment = (): ShownMoment => ({
  headline: texts.overview,
  screen: null,
  decision: null,
  options: null,
  incident: null,
  subject: null,
})

function atInstant({ round, lists }: Source, node: NodeId, atMs: SimMs): ShownMoment {
  const screen = round.moments?.screenAt(node, atMs) ?? null
  const fault = round.observer.faultsAt(atMs).findLast(isListedFault)
  const background = fault ? describeFault(fault.type, fault.params) : ''
  const isStopped = ({ reason, fromMs, toMs }: Period): boolean =>
    (reason === 'crashed' || reason === 'paused') && fromMs <= atMs && atMs < toMs
  const stop = lists.periodsOf(node).find(({ period }) => isStopped(period))?.period
  return {
    headline: stop ? texts.periods[stop.reason](stop) : background,
    screen,
    decision: null,
    options: null,
    incident: null,
    subject: subjectOfBoard(round, screen) ?? subjectOfCard(round, screen),
  }
}

function atDecision(source: Source, decision: DecisionMoment, incident: Incident | null): ShownMoment {
  const { node, label, kind, isCounted, mistake } = decision.source
  const press = kind === 'warned' ? 'withdrawn' : isCounted && mistake === null ? 'right' : 'pressed'
  const unanswered = kind === 'late' ? texts.overdue({ node }) : texts[press]({ node, label })
  return {
    headline: incident === null ? unanswered : titleOf(source, incident),
    screen: decision.screen,
    decision,
    options: decision.options,
    incident,
    subject: decision.decision.subject ?? null,
  }
}

function atIncident(source: Source, outline: IncidentOutline, instant: () => ShownMoment): ShownMoment {
  const { moments } = source.round
  const incident = completeIncident(source, outline)
  const cause = outline.node === null ? null : (moments?.decisionOf(outline.id) ?? null)
  if (moments !== null && cause !== null) return atDecision(source, moments.momentOf(cause), incident)
  return { ...instant(), headline: titleOf(source, outline), incident, subject: outline.subject }
}

/** Says whether a bot played a node when its state changed, or its student chose the change, if the reader may know. */
function describeAuthor({ lists }: Source, { node, fromMs, firstFact }: Segment): string {
  const player = lists.playerAt(node, fromMs)
  if (player === 'bot') return all.change.bot
  const isDisclosed = typeof player === 'object' && player.isDisclosed
  return isDisclosed && firstFact && isPress(firstFact) ? all.change.pressed : ''
}

/** Describes the end of a request with its start, or a violation with the mistake to which it was traced. */
function describeMarkedFact(source: Source, fact: Fact): Pick<ShownMoment, 'headline' | 'detail'> {
  const { mission, evaluation } = source.round
  if (fact.kind !== 'violated') {
    const start = evaluation?.trace.requestOf(fact)?.start
    const detail = start ? texts.earlier({ atMs: start.atMs, event: describeFact(start, mission) }) : ''
    return { headline: describeFact(fact, mission), detail }
  }
  const headline = all.list.violated({ name: invariantName(mission, fact.invariant), more: 0 })
  const cause = source.lists.findViolation(fact.n)
  // A violation's own sentence can say what a classmate did wrong.
  if (cause?.kind !== 'incident')
    return { headline, detail: mission.scoring.invariants[fact.invariant]?.statement ?? '' }
  const sentence = describeViolation(fact, mission)
  const { node } = cause.outline
  return { headline, detail: node === null ? sentence : texts.traced({ sentence, node, atMs: cause.atMs }) }
}

/** Returns what a position shows. It costs at most one seek, and one search for an incident. */
export function momentAt(
  source: Source,
  { row, node, atMs, showsCluster }: Pick<Position, 'row' | 'node' | 'atMs' | 'showsCluster'>,
): ShownMoment {
  const { mission, moments, evaluation } = source.round
  const instant = (): ShownMoment => (showsCluster ? overviewMoment() : atInstant(source, node, atMs))
  switch (row?.kind) {
    case 'incident': {
      const moment = atIncident(source, row.outline, instant)
      const { violation } = row.outline
      return showsCluster && violation !== null ? { ...moment, detail: describeViolation(violation, mission) } : moment
    }
    case 'answer': {
      if (moments === null) return instant()
      const decision = moments.momentOf(row.decision)
      // An answer that the grace period made right can still have done harm.
      const incident = decision.incident ?? (row.isHarmful ? (evaluation?.incidents.find(row.id) ?? null) : null)
      return atDecision(source, decision, incident)
    }
    case 'stored':
      return {
        ...instant(),
        headline: texts.stored({ node: row.node, verdict: row.answer.mistake?.severity ?? 'right' }),
      }
    case 'fault': {
      // Outside the overview, the account below the panes says what the fault did.
      const effect = showsCluster ? describeListedFault(source.round, row) : null
      const detail = effect === null ? '' : `${effect.counts} ${effect.harm ?? ''}`.trim()
      return { ...instant(), headline: describeFault(row.fault.type, row.fault.params), detail }
    }
    case 'state': {
      const label = row.segment.state?.label ?? ''
      const values = {
        node: row.segment.node,
        label,
        hasLabel: label !== '',
        state: describeState(mission, row.segment),
      }
      const detail = describeChange(source.round, row.segment)
      return {
        ...instant(),
        headline: texts.state[row.leadership ?? 'other'](values),
        detail,
        author: describeAuthor(source, row.segment),
      }
    }
    case 'fact':
      return { ...instant(), ...describeMarkedFact(source, row.fact) }
    case 'period':
      return { ...instant(), headline: texts.periods[row.period.reason](row.period) }
    case 'question':
      return { ...instant(), headline: texts.question }
    case 'bookmark':
      return { ...instant(), headline: row.text }
    case undefined:
      return instant()
  }
}

/** Returns whether a projector first covers a moment's answer, so that the class can find it. */
export const isQuestionForClass = ({ decision, incident }: ShownMoment): boolean =>
  decision !== null && (decision.source.mistake !== null || incident !== null)
