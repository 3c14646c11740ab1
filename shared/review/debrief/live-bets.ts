// Settles bets during a round, without telling a student more than their node could know.
//
// A bet asks about the state of some nodes at one instant. Its result is computed at that instant, and withheld until
// a later event of each of those nodes is in the causal past of the student's node (Lamport, 1978). By then the answer
// could have travelled with the messages that did arrive. So no result crosses a partition, and none about a crashed
// node arrives before it has restarted. The debrief settles the bets that remain.

import { VectorClocks } from '../../analysis/causality/vector-clocks.ts'
import { groundTruthOf, snapshotLinks } from './truth.ts'
import type { Fact, FactKind } from '../../sim/model/facts.ts'
import type { Input } from '../../sim/model/inputs.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { Bet, GlobalNodeState, GlobalState } from '../../sim/model/view/screen.ts'
import type { Simulation } from '../../sim/simulation.ts'
import { decidingMsOf, findBet } from '../../seat/bet.ts'
import type { BetResult } from '../../seat/bet.ts'

type BetInput = Extract<Input, { kind: 'bet' }>

interface OpenBet {
  input: BetInput
  bet: Bet
  /** The deciding instant, or the time of the bet if that is later. */
  dueMs: SimMs
}

interface WithheldResult {
  seat: number
  result: BetResult
  /** For each node that the result depends on, the number of its facts when the result was computed. */
  sources: readonly { seat: number; factCount: number }[]
}

/** Which nodes ran and which links were open from `fromMs` on. */
interface Connectivity extends Pick<GlobalState, 'link'> {
  fromMs: SimMs
  states: readonly GlobalNodeState['state'][]
}

/** The facts that can bring a result. The node sees each of them, so the time of a result reveals no hidden event. */
const LEARNING_KINDS: readonly FactKind[] = ['delivered', 'requested', 'timer', 'acted', 'restarted', 'resumed']
const FAULT_KINDS: readonly FactKind[] = ['fault-started', 'fault-toggled', 'fault-ended']
const NO_RESULTS: readonly BetResult[] = []

/** The bets of one cluster. Run the simulation that `attach` returns, and pass every fact to `onFact`. */
export class LiveBets {
  readonly #mission: Mission
  readonly #nodes: readonly NodeId[]
  readonly #clocks: VectorClocks
  readonly #factCounts: number[]
  readonly #connectivity: Connectivity[] = []
  #haveFaultsChanged = true
  /** In the order of `dueMs`. */
  #open: OpenBet[] = []
  #withheld: WithheldResult[] = []
  readonly #known = new Map<number, readonly BetResult[]>()

  constructor(mission: Mission, nodes: readonly NodeId[]) {
    this.#mission = mission
    this.#nodes = nodes
    this.#clocks = new VectorClocks([], nodes)
    this.#factCounts = nodes.map(() => 0)
  }

  /** Returns the results that a seat may know, oldest first. The array is replaced only when they change. */
  knownAt(seat: number): readonly BetResult[] {
    return this.#known.get(seat) ?? NO_RESULTS
  }

  /** Returns a simulation that runs `sim`, takes the bets among its inputs, and stops at their deciding instants. */
  attach(sim: Simulation): Simulation {
    const runUntil = (atMs: SimMs): void => {
      while (!sim.world.ended && sim.world.nowMs < atMs) {
        sim.runUntil(sim.world.nowMs)
        this.#leaveInstant(sim)
        sim.runUntil(Math.min(atMs, sim.nextAtMs() ?? atMs, this.#open[0]?.dueMs ?? atMs))
      }
      sim.runUntil(atMs)
    }
    const submit = (input: Input): void => {
      runUntil(input.atMs)
      sim.submit(input)
      if (input.kind === 'bet') this.#place(input)
      if (input.kind === 'seat' && input.reason === 'latecomer') this.#forget(input.seat)
    }
    return { ...sim, runUntil, submit }
  }

  /** Call with every fact, in order from fact 0. */
  onFact(fact: Fact): void {
    this.#clocks.add(fact)
    this.#haveFaultsChanged ||= FAULT_KINDS.includes(fact.kind)
    if (fact.node === null) return
    const seat = this.#nodes.indexOf(fact.node)
    const clock = this.#clocks.clockOf(fact.n)
    if (fact.kind !== 'violated') this.#factCounts[seat] = clock[seat] ?? 0
    if (this.#withheld.length === 0 || !LEARNING_KINDS.includes(fact.kind)) return
    const learned = this.#withheld.filter(
      held => held.seat === seat && held.sources.every(source => (clock[source.seat] ?? 0) > source.factCount),
    )
    if (learned.length === 0) return
    this.#withheld = this.#withheld.filter(held => !learned.includes(held))
    this.#known.set(seat, [...this.knownAt(seat), ...learned.map(({ result }) => result)])
  }

  #place(input: BetInput): void {
    const bet = findBet(this.#mission, input)
    // A node with a secret role would not tell the truth about itself.
    const isKnowable = bet?.dependsOn !== 'unobservable' && this.#mission.setup.secretRoles === undefined
    if (bet === null || !isKnowable || input.agoMs > 0) return
    const dueMs = Math.max(input.atMs, decidingMsOf(bet, input))
    this.#open = [...this.#open, { input, bet, dueMs }].toSorted((a, b) => a.dueMs - b.dueMs)
  }

  /** Drops the bets of a seat's previous student. */
  #forget(seat: number): void {
    this.#open = this.#open.filter(({ input }) => input.seat !== seat)
    this.#withheld = this.#withheld.filter(held => held.seat !== seat)
    this.#known.delete(seat)
  }

  /** Reads the state after all events and inputs of the current millisecond, which is also what the debrief reads. */
  #leaveInstant(sim: Simulation): void {
    const { nowMs } = sim.world
    if (this.#haveFaultsChanged) {
      const states = groundTruthOf(sim).nodes.map(({ state }) => state)
      this.#connectivity.push({ fromMs: nowMs, states, link: snapshotLinks(sim) })
      this.#haveFaultsChanged = false
    }
    for (let due = this.#open[0]; due !== undefined && due.dueMs <= nowMs; due = this.#open[0]) {
      this.#open.shift()
      try {
        this.#withheld.push(this.#settle(sim, due))
      } catch {
        // The values come from a browser. If the mission cannot settle them, the round must still go on.
      }
    }
  }

  #settle(sim: Simulation, { input, bet }: OpenBet): WithheldResult {
    const { seat, values, answer } = input
    const truth = this.#truthAt(sim, decidingMsOf(bet, input))
    return {
      seat,
      result: { bet: input.bet, values, answer, ...bet.settle(truth, sim.self(seat), values) },
      sources: seatsConcerned(bet, input, truth).map(source => ({
        seat: source,
        factCount: this.#factCounts[source] ?? Infinity,
      })),
    }
  }

  /** Returns the current state, with the connectivity of an earlier instant if `atMs` is one. */
  #truthAt(sim: Simulation, atMs: SimMs): GlobalState {
    const now = groundTruthOf(sim)
    const past = this.#connectivity.findLast(({ fromMs }) => fromMs <= atMs)
    if (atMs === sim.world.nowMs || past === undefined) return now
    return { link: past.link, nodes: now.nodes.map((node, seat) => ({ ...node, state: past.states[seat] ?? 'ok' })) }
  }
}

function seatsConcerned({ dependsOn }: Bet, { seat, values: [peer = 0] }: BetInput, { nodes }: GlobalState): number[] {
  if (dependsOn === 'self') return [seat]
  if (dependsOn === 'peer') return [peer]
  return nodes.flatMap(({ self }, index) =>
    typeof dependsOn !== 'object' || self.role === dependsOn.role ? index : [],
  )
}
