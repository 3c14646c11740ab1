// What the player sees of an attack: the sequence diagram, and how far each condition of the goal is met.

import { texts } from '#text/puzzles/kit'
import { RoundTrace } from '../analysis/round-trace.ts'
import type { TracedMessage } from '../analysis/round-trace.ts'
import { clamp } from '../util/arithmetic.ts'
import { createHeader } from '../recording/header.ts'
import { fail } from '../sim/model/assert.ts'
import { requestIdOf } from '../sim/model/clients.ts'
import type { NodeId, SimMs } from '../sim/model/types.ts'
import { hasExpired } from '../sim/model/view/sequence.ts'
import type {
  FaultSpan,
  Lane,
  LaneMark,
  LaneState,
  LaneTimer,
  MessageArrow,
  RequestBar,
  SequenceDiagram,
  TimerRun,
} from '../sim/model/view/sequence.ts'
import type { Simulation } from '../sim/simulation.ts'
import { drawScene, faultIdOf } from '../review/story/diagram.ts'
import { PUZZLE_SEED, latencyBetween } from './game.ts'
import type { Game } from './game.ts'
import { encodeMove, isNodeMove, traitorOf } from './moves.ts'
import type { Attack } from './moves.ts'
import { formatPuzzleText } from './puzzle.ts'
import type { Condition, PuzzleSetup, PuzzleTimer, ReplyCondition } from './puzzle.ts'
import { explainWin } from './verdict.ts'
import type { ExplainedWin } from './verdict.ts'
import { AttackedSimulation, isOffered, isWantedReply, lieFor, replyTo, runAttack } from './run.ts'
import type { AttackRun } from './run.ts'

const ROOM_AFTER_WIN_MS = 3_000

/** One condition of the goal. */
export interface Tick {
  text: string
  isMet: boolean
  /** A sentence on what is missing, if there is more to say than that the condition is not met. */
  miss: string | null
}

export interface AttackPicture {
  run: AttackRun
  diagram: SequenceDiagram
  ticks: readonly Tick[]
  /** Null unless the attack wins. */
  explanation: ExplainedWin | null
}

/** Collects the runs of one timer from the states of its node. */
class TimerWatch implements LaneTimer {
  readonly label: string
  readonly runs: TimerRun[] = []
  readonly timer: PuzzleTimer
  /** The last run while it lasts, with its due time on the node's clock. */
  #open: { run: TimerRun; dueMs: number } | null = null
  #lastDueMs: number | null = null

  constructor(timer: PuzzleTimer) {
    this.timer = timer
    this.label = timer.label
  }

  /** Returns the true time at which the timer will expire, or infinity. */
  sample(sim: Simulation): SimMs {
    const { nowMs, nodes } = sim.world
    const seat = sim.ids.indexOf(this.timer.node)
    const self = sim.self(seat)
    const reading = nodes[seat]?.isUp === true ? this.timer.read(self) : null
    const elapsedOf = (dueMs: number, limitMs: number): number => clamp(limitMs - (dueMs - self.clockMs), 0, limitMs)
    if (this.#open !== null) {
      const { run, dueMs } = this.#open
      const elapsedMs = elapsedOf(dueMs, run.limitMs)
      const steadyMs = run.elapsedMs[0] + nowMs - run.fromMs
      // A jump of the clock ends a run, and the next one begins with more or less time left.
      const isOver = elapsedMs === run.limitMs
      Object.assign(run, { toMs: nowMs, elapsedMs: [run.elapsedMs[0], isOver ? elapsedMs : steadyMs] })
      if (isOver || elapsedMs !== steadyMs || reading?.dueMs !== dueMs) this.#open = null
    }
    if (reading === null || reading.dueMs <= self.clockMs) return Infinity
    if (this.#open === null) {
      const elapsedMs = elapsedOf(reading.dueMs, reading.limitMs)
      const limitMs = Math.max(reading.limitMs, reading.dueMs - self.clockMs)
      // A lease may count from its request. Its line then begins there too, unless an earlier run is in the way.
      const isBackdated = reading.dueMs !== this.#lastDueMs && nowMs - elapsedMs >= (this.runs.at(-1)?.toMs ?? 0)
      const leadMs = isBackdated ? elapsedMs : 0
      const run: TimerRun = { fromMs: nowMs - leadMs, toMs: nowMs, elapsedMs: [elapsedMs - leadMs, elapsedMs], limitMs }
      if (limitMs > reading.limitMs) run.isStretched = true
      this.#lastDueMs = reading.dueMs
      this.runs.push(run)
      this.#open = { run, dueMs: reading.dueMs }
    }
    return nowMs + reading.dueMs - self.clockMs
  }
}

/** Repeats a run, and reads the nodes' states and timers, which facts do not hold. */
function observeRun(game: Game, { attack, endMs }: AttackRun): { trace: RoundTrace; lanes: Lane[] } {
  const { labels, timers, tools } = game.puzzle.setup
  const watches = timers.map(timer => new TimerWatch(timer))
  const lanes = game.nodes.map(node => ({
    node,
    role: node === traitorOf(tools, attack) ? texts.traitor : (labels.role?.(node) ?? null),
    states: [] as Lane['states'][number][],
    timers: watches.filter(({ timer }) => timer.node === node),
  }))
  let simulation: Simulation | undefined
  const trace = new RoundTrace(game.nodes, () => simulation?.world ?? fail('the run has not begun'))
  new AttackedSimulation(game, attack, {
    onFact(fact, sim) {
      simulation = sim
      trace.onFact(fact)
    },
    onInstant(sim) {
      for (const [seat, { states }] of lanes.entries()) {
        const node = sim.world.nodes[seat]
        const state: LaneState = node?.isUp
          ? labels.state(sim.self(seat), node.syncedDisk)
          : { label: '', tone: 'idle' }
        const last = states.at(-1)
        if (state.label !== last?.label || state.tone !== last.tone) states.push({ ...state, fromMs: sim.world.nowMs })
      }
      return Math.min(...watches.map(watch => watch.sample(sim)))
    },
  }).runUntil(endMs)
  return { trace, lanes }
}

/** Gives a lost message the slope that it would have had. The simulation loses it at the instant of sending. */
function withLossOnTheWay(setup: PuzzleSetup, faults: readonly FaultSpan[], arrow: MessageArrow): MessageArrow {
  if (arrow.fate !== 'lost') return arrow
  const latencyMs = latencyBetween(setup, arrow.from, arrow.to)
  const partition = faults.find(({ id, kind }) => id === arrow.fault && kind === 'partition')
  if (partition === undefined) return { ...arrow, endMs: Math.max(arrow.endMs, arrow.sentMs + latencyMs) }
  return { ...arrow, endMs: clamp(arrow.sentMs + latencyMs / 2, partition.fromMs, partition.toMs) }
}

function withLie(setup: PuzzleSetup, { attack, messages }: AttackRun, arrow: MessageArrow): MessageArrow {
  const isLie = attack.some(move => move.tool === 'lie' && move.message === arrow.id)
  const sent = messages.find(({ message }) => message === arrow.id)
  return isLie && sent ? { ...arrow, isLie, label: setup.labels.message(lieFor(setup, sent)) } : arrow
}

/** Returns a bar for each client. The trace has none for a request to a node that is down. */
const listRequests = ({ requests, labels }: PuzzleSetup, scene: SequenceDiagram): RequestBar[] =>
  requests.map(
    ({ atMs, node, operation }, index) =>
      scene.requests.find(({ client }) => client === index + 1) ?? {
        id: requestIdOf(index, 1),
        client: index + 1,
        node,
        fromMs: atMs,
        toMs: atMs,
        label: labels.request(operation),
        reply: texts.nodeIsDown,
        isUnanswered: true,
        isWrong: false,
      },
  )

function withGoal({ conditions, labels, tools }: PuzzleSetup, run: AttackRun, bar: RequestBar): RequestBar {
  const client = bar.client - 1
  const replied = replyTo(run.facts, client)
  const index = conditions.findIndex(condition => 'client' in condition && condition.client === client)
  const condition = conditions[index]
  const isMet = run.metAtMs[index] !== null
  const isBetrayed = bar.node === traitorOf(tools, run.attack)
  const isLate =
    !isMet && !isBetrayed && condition && 'client' in condition && replied && isWantedReply(condition, replied)
  return {
    ...bar,
    // No client times out, so only a crash ends a request without a reply.
    reply: replied ? labels.reply(replied.reply, replied.node) : bar.reply && texts.nodeIsDown,
    ...(isBetrayed && { reply: texts.traitor }),
    ...(condition && { wanted: { label: isLate ? texts.earlier(condition) : condition.label, isMet } }),
    redirects: run.facts.flatMap(fact =>
      fact.kind === 'requested' && fact.client === client && fact.hop > 0 ? { node: fact.node, atMs: fact.atMs } : [],
    ),
  }
}

/** Marks the instants at which nodes reached the states that the goal asks for. */
const markStates = ({ conditions }: PuzzleSetup, { metAtMs, endMs }: AttackRun): LaneMark[] =>
  conditions.flatMap((condition, index) => {
    const atMs = metAtMs[index] ?? null
    if (atMs === null || !('node' in condition)) return []
    return {
      id: `goal ${index}`,
      kind: 'goal',
      node: condition.node,
      atMs: condition.atEnd ? endMs : atMs,
      label: condition.label,
    }
  })

const markMoment = ({ node, atMs, moment }: ExplainedWin): LaneMark => ({
  id: 'moment',
  kind: 'mistake',
  node,
  atMs,
  label: moment,
})

function describeReplyMiss(
  { labels, tools }: PuzzleSetup,
  condition: ReplyCondition,
  run: AttackRun,
  diagram: SequenceDiagram,
): string {
  const replied = replyTo(run.facts, condition.client)
  const barOf = (client: number | undefined) => diagram.requests.find(bar => bar.client - 1 === client)
  const reply = barOf(condition.client)?.reply ?? null
  if (replied !== undefined && replied.node === traitorOf(tools, run.attack)) return texts.miss.traitor(replied)
  const later = replyTo(run.laterFacts, condition.client)
  if (later !== undefined && condition.before === undefined && isWantedReply(condition, later))
    return texts.miss.laterWanted
  if (later !== undefined) return texts.miss.laterReply({ reply: labels.reply(later.reply, later.node) })
  if (reply === null) return texts.miss.noReply
  if (replied === undefined || !isWantedReply(condition, replied)) return texts.miss.otherReply({ reply })
  const { label: request, fromMs } = barOf(condition.before) ?? fail('a wanted reply is unmet only if it is late')
  return texts.miss.tooLate({ reply, request, byMs: replied.atMs - fromMs })
}

function describeMiss(
  setup: PuzzleSetup,
  condition: Condition,
  run: AttackRun,
  diagram: SequenceDiagram,
): string | null {
  const laneOf = (node: NodeId | undefined) => diagram.lanes.find(lane => lane.node === node)
  const { needsTimer } = condition
  const runs =
    laneOf(needsTimer?.timer.node)?.timers?.find(({ label }) => label === needsTimer?.timer.label)?.runs ?? []
  const leftMs = ({ limitMs, elapsedMs }: TimerRun): number => limitMs - elapsedMs[1]
  const [closest] = runs.toSorted((a, b) => leftMs(a) - leftMs(b))
  if (needsTimer !== undefined && closest !== undefined && !runs.some(hasExpired))
    return needsTimer.miss({
      node: needsTimer.timer.node,
      atMs: closest.toMs,
      elapsedMs: closest.elapsedMs[1],
      limitMs: closest.limitMs,
    })
  if ('client' in condition) return describeReplyMiss(setup, condition, run, diagram)
  const states = laneOf(condition.node)?.states ?? []
  const reached = states.find(({ label }) => label.includes(condition.label))
  const deadline = diagram.requests.find(({ client }) => client - 1 === condition.before)
  if (reached !== undefined && deadline !== undefined)
    return texts.miss.tooLate({
      reply: condition.label,
      request: deadline.label,
      byMs: reached.fromMs - deadline.fromMs,
    })
  const state = states.at(-1)?.label ?? ''
  return state === '' ? null : texts.miss.otherState({ node: condition.node, state })
}

/** Lengthens a run that is won at its very end, where the decisive states would have no room for their text. */
function withRoomAfterWin(game: Game, run: AttackRun): AttackRun {
  const reachedAtMs = markStates(game.puzzle.setup, { ...run, endMs: 0 }).map(({ atMs }) => atMs)
  const endMs = Math.max(0, ...reachedAtMs) + ROOM_AFTER_WIN_MS
  return run.isWon && endMs > run.endMs ? runAttack(game, run.attack, endMs) : run
}

/** Runs an attack and draws it, at least until `endMsMin`. */
export function drawAttack(game: Game, attack: Attack, endMsMin: SimMs = 0): AttackPicture {
  const { puzzle, mission, settings, nodes, unfixed } = game
  const { setup } = puzzle
  // The diagram of a fix reaches as far as the harm that it prevents.
  const harmful =
    unfixed &&
    runAttack(
      unfixed,
      attack.filter(move => isOffered(unfixed, move)),
    )
  const run = withRoomAfterWin(game, runAttack(game, attack, Math.max(endMsMin, harmful?.endMs ?? 0)))
  const explanation = explainWin(game, run)
  const { trace, lanes } = observeRun(game, run)
  const recording = {
    header: createHeader(mission, PUZZLE_SEED, settings, puzzle.text.title, 1),
    entries: run.inputs.map(input => ({ t: 'input', input }) as const),
  }
  const scene = drawScene(
    { mission, recording, trace },
    {
      // The replies are labelled below, where their nodes are known.
      labels: { ...setup.labels, state: () => fail('the lanes have been read'), reply: () => '' },
      messages: run.messages.flatMap((sent): TracedMessage | [] => trace.messageOf(sent) ?? []),
      requests: [...trace.requests.values()],
      marks: [...(explanation ? [markMoment(explanation)] : []), ...markStates(setup, run)],
      instantsMs: [0, run.endMs],
      fault: null,
      hasAllFaults: true,
      harmed: undefined,
      nodes,
    },
    lanes,
  )
  const faultMoves = new Map(
    trace.faults.flatMap(fault => {
      const move = run.attack.filter(isNodeMove).find(other => encodeMove(other) === fault.start.fault)
      return move === undefined ? [] : [[faultIdOf(fault), move] as const]
    }),
  )
  const diagram: SequenceDiagram = {
    ...scene,
    isToScale: true,
    requests: listRequests(setup, scene).map(bar => withGoal(setup, run, bar)),
    messages: scene.messages.map(arrow => withLossOnTheWay(setup, scene.faults, withLie(setup, run, arrow))),
    faults: scene.faults.map(fault => {
      const { tool } = faultMoves.get(fault.id) ?? fail(`no move started ${fault.id}`)
      // A clock stays wrong after its jump.
      const toMs = fault.kind === 'clock' ? scene.toMs : fault.toMs
      return { ...fault, toMs, label: texts.faults[tool]({ sizeMs: setup.tools[tool] ?? 0 }) }
    }),
  }
  const ticks = setup.conditions.map((condition, index): Tick => {
    const isMet = run.metAtMs[index] !== null
    return {
      text: formatPuzzleText(puzzle, condition.text),
      isMet,
      miss: isMet ? null : describeMiss(setup, condition, run, diagram),
    }
  })
  return { run, diagram, ticks, explanation }
}
