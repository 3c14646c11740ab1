// Rebuilds a moment of a finished round: what one node had on its screen, and what was true. The replay page, the
// projector view, the debrief and Compare screens all take their moments from here.

import type { NodeDecision } from '../../analysis/decisions/decision.ts'
import { chooseCard, situationsOf } from '../../analysis/decisions/situations.ts'
import { incidentIdOf } from '../../analysis/incidents/builder.ts'
import { subjectOf } from '../../analysis/incidents/involvement.ts'
import type { ResultWatcher } from '../../analysis/round-result.ts'
import { ReplaySeeker } from '../../recording/seek.ts'
import type { SeekableRound } from '../../recording/seek.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { Incident, IncidentId } from '../../sim/model/incident.ts'
import { isGuided } from '../../sim/model/stages.ts'
import type { NodeId, Self, SimMs } from '../../sim/model/types.ts'
import type { ReviewedDecision, Situation } from '../../sim/model/view/play.ts'
import { cloneJson } from '../../util/json.ts'
import { markOptions } from './marked-options.ts'
import type { MarkedOption } from './marked-options.ts'
import { snapshotGroundTruth } from './truth.ts'

/** What a node had on its screen at one instant. Later seeks leave it as it is. */
export interface NodeScreen {
  atMs: SimMs
  /** A crashed or paused node saw nothing, so `self` must not be drawn then. */
  state: 'ok' | 'crashed' | 'paused'
  self: Self
  /** The card, or null if none was open. */
  situation: Situation | null
  /** Whether the card named only its subject, and the board drew no conclusions. */
  isUnguided: boolean
}

/** One press, or one overdue card, with everything that a screen says about it. */
export interface DecisionMoment {
  /** The decision as it was scored. */
  source: NodeDecision
  /** As `Incident.decision`. */
  fact: Fact
  /** The board and the card before the press. */
  screen: NodeScreen
  /** The card's options. Empty if no card offered the move. */
  options: readonly MarkedOption[]
  /** Null for a right answer, and for a press that the student withdrew after a warning. */
  incident: Incident | null
  /** The argument of the mission's `explain`. */
  decision: ReviewedDecision
}

/** Gives access to the moments of a round in any order. The recording must be one that this version reproduces. */
export class RoundMoments {
  readonly #round: SeekableRound
  readonly #results: ResultWatcher
  readonly #seeker: ReplaySeeker
  readonly #moments = new Map<NodeDecision, DecisionMoment>()

  /** `results` is the round's finished evaluation, whose decisions have their cards (`retainsCards`). */
  constructor(round: SeekableRound, results: ResultWatcher) {
    this.#round = round
    this.#results = results
    this.#seeker = new ReplaySeeker(round)
  }

  get #isUnguided(): boolean {
    const { stage, isHomework } = this.#round.recording.header.settings
    return isHomework === true || !isGuided(stage)
  }

  /** Returns the presses and overdue cards of a node's last student, in order. The scored ones have `isCounted`. */
  decisionsOf(node: NodeId): readonly NodeDecision[] {
    return this.#results.quality.result().find(student => student.node === node)?.decisions ?? []
  }

  /** Returns the decision behind an incident, or null if no node is to blame for it. */
  decisionOf(id: IncidentId): NodeDecision | null {
    const { quality } = this.#results
    const isCause = (decision: NodeDecision): boolean => decision.mistake !== null && incidentIdOf(decision) === id
    return quality.decisions().find(isCause) ?? quality.excusedMistakes().find(isCause) ?? null
  }

  /** Returns the moment of a decision. The first call for each costs one seek, and one search for its incident. */
  momentOf(source: NodeDecision): DecisionMoment {
    const cached = this.#moments.get(source)
    if (cached !== undefined) return cached
    const { mission } = this.#round
    const { trace, incidents } = this.#results
    const judged = source.judged ?? fail('the round was evaluated without its cards')
    const { self, situation, action, atMs } = judged
    const event = trace.facts[source.fact] ?? fail(`the round has no fact ${source.fact}`)
    const incident = source.mistake === null ? null : incidents.find(incidentIdOf(source))
    const isUnguided = this.#isUnguided
    const truth =
      source.kind === 'late'
        ? snapshotGroundTruth(this.#seeker.seek(source.atMs))
        : this.#seeker.readAt(event, snapshotGroundTruth)
    const moment: DecisionMoment = {
      source,
      fact: incident?.decision ?? event,
      screen: { atMs, state: 'ok', self, situation, isUnguided },
      options: markOptions(mission, source, judged),
      incident,
      decision: {
        self,
        situation,
        action,
        mistake: source.mistake,
        violation: incident?.violation ?? null,
        subject: incident ? incident.subject : subjectOf(mission, trace, event, source.mistake, source.request),
        truth,
        isUnguided,
      },
    }
    this.#moments.set(source, moment)
    return moment
  }

  /**
   * Returns a node's screen after everything that happened up to `atMs`. Of several open cards, it has the one that
   * the student answered next. A bot has no card.
   */
  screenAt(node: NodeId, atMs: SimMs): NodeScreen {
    const sim = this.#seeker.seek(atMs)
    const seat = sim.ids.indexOf(node)
    const { isUp, pausedAtMs, playedBy, level } = sim.world.nodes[seat] ?? fail(`the cluster has no node ${node}`)
    const state = !isUp ? 'crashed' : pausedAtMs === null ? 'ok' : 'paused'
    const self = cloneJson(sim.self(seat))
    const open = state === 'ok' && playedBy === 'student' ? situationsOf(this.#round.mission, level, self) : []
    const next = this.#results.quality
      .decisions()
      .find(other => other.node === node && other.atMs > atMs && open.some(({ key }) => key === other.card?.key))
    const situation = open.find(({ key }) => key === next?.card?.key) ?? chooseCard(open, null, () => false)
    return { atMs, state, self, situation, isUnguided: this.#isUnguided }
  }
}
