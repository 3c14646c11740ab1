// Tests the blame for delayed harms. A mistake in a harm's causal past is only a suspect: it is the culprit if the harm
// is gone from a fork in which everybody follows the rules from that mistake on. A harm that comes anyway has no
// culprit. That fork also undoes later mistakes. If one of those was unsafe, a control therefore keeps only the
// suspect's move, and the harm must happen there.
//
// One simulation passes through the round, and each fork resumes from it, so a fork costs only its own length.

import { runForkIncrementally } from '../../recording/fork/run.ts'
import type { ForkPlan } from '../../recording/fork/run.ts'
import { recordingEndMs } from '../../recording/format.ts'
import type { Recording } from '../../recording/format.ts'
import type { Checkpoint } from '../../recording/replay.ts'
import { ReplaySeeker } from '../../recording/seek.ts'
import { AssertionFailed, fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import { unsafeMistakesBefore } from '../../sim/model/incident.ts'
import type { Harm, Incident, IncidentOutline } from '../../sim/model/incident.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { World } from '../../sim/model/world.ts'
import type { ResultWatcher } from '../round-result.ts'
import { RoundTrace } from '../round-trace.ts'
import { correctionOf, originOf, repeatsHarm, sequelMsOf } from './fork.ts'
import { isMove } from './listing.ts'

/** A round that is finished, or running and recorded so far. */
export interface TestedRound {
  mission: Mission
  recording: Recording
  results: Pick<ResultWatcher, 'incidents' | 'trace'>
  /** Where the round ends, if it is damaged or still running. Default: at the end of its recording. */
  endMs?: SimMs
  /** A harm of a running round is tested only once its fork can be followed for the whole sequel. */
  isRunning?: boolean
  /** They save simulating the round from its start. */
  checkpoints?: readonly Checkpoint[] | undefined
}

/** A round with a simulation that passes through it. */
interface SeekedRound extends TestedRound {
  endMs: SimMs
  seeker: ReplaySeeker
}

const horizonOf = ({ mission, endMs }: SeekedRound, { atMs }: Harm): SimMs =>
  Math.min(endMs, atMs + sequelMsOf(mission))

/** Runs a fork of an incident, and returns those of `harms` that happen there too. */
function* findRepeated(
  round: SeekedRound,
  incident: Incident,
  plan: ForkPlan,
  harms: readonly Harm[],
): Generator<void, Harm[], void> {
  const { mission, recording, results, seeker } = round
  const { incidents, trace } = results
  const forked = { mission, recording, trace, incident }
  const untilMs = Math.max(...harms.map(harm => horizonOf(round, harm)))
  const origin = originOf(forked, incidents.evidenceOf(incident).messages, plan, untilMs)
  const checkpoint = plan.atMs === 0 ? undefined : yield* seeker.checkpointInSteps(plan.atMs - 1)
  const facts: Fact[] = []
  let world: World | undefined
  const run = runForkIncrementally({ ...origin, checkpoint }, plan, (fact, sim) => {
    world = sim.world
    facts.push(fact)
  })
  while (run.next().done !== true) yield
  const fork = new RoundTrace(trace.nodes, () => world ?? fail('the fork has no facts'))
  function getFork(): RoundTrace {
    if (fork.facts.length === 0) for (const fact of [...trace.facts.slice(0, facts[0]?.n), ...facts]) fork.onFact(fact)
    return fork
  }
  const forkHarms = facts.filter(
    ({ kind, atMs }) => (kind === 'violated' || kind === 'complained') && atMs >= plan.atMs,
  )
  return harms.filter(harm =>
    forkHarms.some(fact => fact.atMs <= horizonOf(round, harm) && repeatsHarm(forked, harm, fact, getFork)),
  )
}

/** Records for each of `harms` whether it is traced to an incident's mistake. */
function* testHarms(round: SeekedRound, outline: IncidentOutline, harms: readonly Harm[]): Generator<void, void, void> {
  const { mission, recording, results } = round
  const { incidents, trace } = results
  const incident = incidents.complete(outline)
  const node = outline.node ?? fail('an incident without a node has no suspect')
  const plan = correctionOf({ mission, recording, trace, incident }, node)
  const inevitable = yield* findRepeated(round, incident, plan, harms)
  const removed = harms.filter(harm => !inevitable.includes(harm))
  const { atMs } = outline.decision
  const contested = removed.filter(harm => isMove(outline) && unsafeMistakesBefore(incident, harm, atMs).length > 0)
  const control = { ...plan, atMs: atMs + 1 }
  const confirmed = contested.length === 0 ? [] : yield* findRepeated(round, incident, control, contested)
  for (const harm of harms) {
    const proof = { kind: 'fork', fromMs: plan.atMs, untilMs: horizonOf(round, harm) } as const
    const needsAnother = contested.includes(harm) && !confirmed.includes(harm)
    incidents.recordTest(outline.id, harm, inevitable.includes(harm) ? 'inevitable' : needsAnother ? 'untraced' : proof)
  }
}

/**
 * Tests the untested harms of the incidents that pass a filter, in time order. Afterwards each of those incidents has a
 * proof, or no harm. A step simulates at most a second.
 */
export function* testBlameInSteps(
  round: TestedRound,
  filter: (outline: IncidentOutline) => boolean = () => true,
): Generator<void, void, void> {
  const { mission, recording, results, checkpoints, isRunning = false, endMs = recordingEndMs(recording) } = round
  const { incidents } = results
  const isDue = ({ atMs }: Harm): boolean => !isRunning || atMs + sequelMsOf(mission) <= endMs
  let seeker: ReplaySeeker | undefined
  // After a refutation, a complaint can pass to another suspect.
  for (;;) {
    const pending = incidents
      .untested()
      .map(({ outline, harms }) => ({ outline, harms: harms.filter(isDue) }))
      .filter(({ outline, harms }) => harms.length > 0 && filter(outline))
      .toSorted((a, b) => a.outline.decision.atMs - b.outline.decision.atMs)
    if (pending.length === 0) return
    seeker ??= new ReplaySeeker({ mission, recording, endMs, ...(checkpoints && { checkpoints }) })
    for (const { outline, harms } of pending)
      try {
        yield* testHarms({ ...round, endMs, seeker }, outline, harms)
      } catch (error) {
        // A fork that runs into a recording's damage proves nothing.
        if (!(error instanceof AssertionFailed)) throw error
        for (const harm of harms) incidents.recordTest(outline.id, harm, 'untraced')
      }
  }
}
