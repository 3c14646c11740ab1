import { faults } from '#shared/faults/index.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { planContextOf } from '#shared/chaos/run-plan.ts'
import { createSettings } from '#shared/recording/header.ts'
import { faultStepsOf } from '#shared/recording/play-headless.ts'
import { logicalClocks } from '#shared/missions/logical-clocks/index.ts'
import type { Self, Stamp } from '#shared/missions/logical-clocks/types.ts'
import { missions } from '#shared/missions/index.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import { toGlobalMessageId } from '#shared/sim/engine/inbox.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { createRandomInt } from '../../sim/fuzz.ts'
import type { RandomInt } from '../../sim/fuzz.ts'
import { offers, refusal, warning } from './laid.ts'
import { watch } from './watch.ts'
import type { Watched } from './watch.ts'

/** What a student stamps from: the stamp of the own last event, and what was told. */
interface Job {
  own: readonly number[]
  told: readonly number[] | null
  seat: number
}
const larger = (one: readonly number[], other: readonly number[] | null): number[] =>
  one.map((value, at) => Math.max(value, other?.[at] ?? 0))
const plus = (stamp: readonly number[], by: number, ...places: number[]): number[] =>
  stamp.map((value, at) => (places.includes(at) ? Math.max(0, value + by) : value))

/** By the book: of each number the maximum, then one more of the clock and of the own entry. */
const right = ({ own, told, seat }: Job): number[] => plus(larger(own, told), 1, 0, seat + 1)
/** What students type instead. Not all of it breaks anything: a clock may skip numbers. */
const slips: { readonly [slip: string]: (job: Job, chance: RandomInt) => number[] } = {
  'clock one too low': job => plus(right(job), -1, 0),
  'clock one too high': job => plus(right(job), 1, 0),
  'clock without the maximum': job => [(job.own[0] ?? 0) + 1, ...right(job).slice(1)],
  'vector without the maximum': job => [right(job)[0] ?? 0, ...plus(job.own, 1, job.seat + 1).slice(1)],
  'own entry not raised': job => plus(right(job), -1, job.seat + 1),
  'one entry one too low': (job, chance) => plus(right(job), -1, chance(1, job.own.length - 1)),
  'one entry one too high': (job, chance) => plus(right(job), 1, chance(1, job.own.length - 1)),
  'the stamp that was told': job => [...(job.told ?? job.own)],
  'the own stamp once more': job => [...job.own],
  'left as it was: zeros': job => job.own.map(() => 0),
}
const SLIPS = Object.keys(slips)

/**
 * `slip`: the one that the student made; null for none, or if it came out right. `typed`: how many stamps the student
 * wrote.
 */
interface ByHand extends Watched {
  slip: string | null
  typed: number
}

const DURATION_MS = 180_000

/** What the student at a seat can do next, chosen at random. `hasty`: who applies what comes, and heeds no warning. */
function nextMove(
  self: Self,
  ids: { letter(n: number): string | undefined; request(n: number): string | undefined },
  hasty: boolean,
  chance: RandomInt,
): { action: RecordedAction; told: Stamp | null } | null {
  const found: { action: RecordedAction; told: Stamp | null }[] = []
  for (const message of self.inbox) {
    for (const kind of offers(self, message)) {
      if (kind === 'apply' && !hasty && warning(self, { kind, letter: message.n, stamp: [] }) !== null) continue
      found.push({
        action: { kind, letter: ids.letter(message.n) ?? '' },
        told: message.body.kind === 'op' ? message.body.entry.stamp : null,
      })
    }
  }
  for (const { n, operation } of self.requests) {
    if (operation.kind === 'place' && refusal(self, { kind: 'stamp', request: n, stamp: [] }) === null)
      found.push({ action: { kind: 'stamp', request: ids.request(n) ?? '' }, told: operation.after?.stamp ?? null })
  }
  if (self.disk.outbox.length > 0 && chance(0, 9) === 0) found.push({ action: { kind: 'repeat' }, told: null })
  return found[chance(0, Math.max(0, found.length - 1))] ?? null
}

/**
 * A round in which one student at L0 types every stamp, among bots, while the world breaks. In two rounds of three one
 * stamp is a slip. Every event and every breach is compared with the oracle. `mission`: with other claims, to see that
 * they are found out.
 */
export function playByHand(seed: Seed, mission = missions['logical-clocks'] as Mission): ByHand {
  const chance = createRandomInt(seed, 'by hand')
  const nodes = chance(3, 6)
  const seat = chance(0, nodes - 1)
  const hasty = chance(0, 4) === 0
  const wanted = seed % 3 === 0 ? null : (SLIPS[chance(0, SLIPS.length - 1)] ?? null)
  const slipAt = chance(1, 10)
  const settings = createSettings(
    mission,
    seed,
    nodes,
    DURATION_MS,
    'L0',
    Array.from({ length: nodes }, (_, at) => (at === seat ? 'student' : 'bot')),
  )
  // Who is slow does later what was clicked. Nobody types the next stamp before the last one is written, or known to be
  // lost.
  let pending: 'slip' | 'right' | null = null
  let slip: string | null = null
  let typed = 0
  const leaders = watchLeaders(mission)
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    observer.take(fact)
    if (fact.node !== sim.ids[seat] || pending === null) return
    if (fact.kind === 'acted' && fact.rule === null) {
      if (pending === 'slip') slip = wanted
      if (fact.action.kind === 'stamp' || fact.action.kind === 'apply') typed++
      pending = null
    } else if (fact.kind === 'refused' || fact.kind === 'crashed') {
      observer.wrongNext(null)
      pending = null
    }
  }
  const sim = startSimulation({ mission, faults, sink }, seed, settings)
  const observer = watch(sim.ids)
  const plan = new RunningPlan(
    faultStepsOf(mission, {
      seed,
      nodes,
      durationMs: DURATION_MS,
      rules: 'good',
      chaos: (['none', 'default', 'random'] as const)[chance(0, 2)] ?? 'none',
    }),
    { seed: null },
  )
  const node = sim.world.nodes[seat]
  if (node === undefined) throw new Error(`no seat ${seat}`)
  for (let atMs = 0; atMs < DURATION_MS; atMs += chance(500, 4_000)) {
    sim.runUntil(atMs)
    for (const input of plan.poll(planContextOf(sim, leaders))) {
      sim.submit(input)
      plan.markApplied(input)
    }
    if (!node.isUp || node.pausedAtMs !== null || pending !== null) continue
    const self = sim.self(seat) as unknown as Self
    const move = nextMove(
      self,
      { letter: n => toGlobalMessageId(node, n), request: n => node.requestIds[n] },
      hasty,
      chance,
    )
    if (move === null) continue
    const { action, told } = move
    pending = 'right'
    if (action.kind === 'stamp' || action.kind === 'apply') {
      const job: Job = {
        own:
          observer.history.all[observer.history.lastOf(self.id)]?.stamp ?? Array.from({ length: nodes + 1 }, () => 0),
        told,
        seat,
      }
      const good = right(job)
      action['stamp'] =
        wanted !== null && slip === null && typed + 1 >= slipAt ? (slips[wanted]?.(job, chance) ?? good) : good
      if (String(action['stamp']) !== String(good)) {
        pending = 'slip'
        observer.wrongNext(self.id)
      }
    }
    sim.submit({ kind: 'act', atMs, seat, action })
  }
  sim.submit({ kind: 'end', atMs: DURATION_MS })
  return { slip, typed, ...observer.finish() }
}

/**
 * Of one slip: how often it was typed, and when it first broke a claim: as it was written, with an event that came
 * later, or never. `unseen`: it broke one, and the witness was not it but what built on it.
 */
interface OfSlip {
  typed: number
  atOnce: number
  later: number
  unseen: number
  never: number
}
export interface Tally {
  rounds: number
  right: number
  events: number
  typed: number
  slips: { [slip: string]: OfSlip }
}

/** How the rounds of these seeds went. What is wrong with any is thrown. */
export function playAllByHand(from: Seed, to: Seed): Tally {
  const tally: Tally = {
    rounds: 0,
    right: 0,
    events: 0,
    typed: 0,
    slips: Object.fromEntries(SLIPS.map(slip => [slip, { typed: 0, atOnce: 0, later: 0, unseen: 0, never: 0 }])),
  }
  for (let seed = from; seed <= to; seed++) {
    const { slip, typed, events, complaints, first } = playByHand(seed)
    if (complaints.length > 0)
      throw new Error(
        `mission ${logicalClocks.id}, seed ${seed} of playByHand${slip === null ? '' : `, ${slip}`}: ${complaints.slice(0, 3).join(' ')}`,
      )
    tally.rounds++
    tally.events += events
    tally.typed += typed
    const of = slip === null ? undefined : tally.slips[slip]
    const when = Object.values(first)
    if (of === undefined) {
      tally.right++
      continue
    }
    of.typed++
    if (when.length === 0) of.never++
    else of[when.some(({ place }) => place === 'own') ? 'atOnce' : 'later']++
    if (when.some(({ shown }) => !shown)) of.unseen++
  }
  return tally
}
