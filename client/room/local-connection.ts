import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { faults } from '#shared/faults/index.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { SimClock } from '#shared/classroom/sim-clock.ts'
import { hasRoomForMove } from '#shared/lesson/homework/limits.ts'
import type { LiveCluster } from '#shared/seat/seat-view.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import { parseAction } from '#shared/seat/action.ts'
import type { SentAction } from '#shared/seat/action.ts'
import type { Seed, Self, Settings } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { nodeIds, seatCountOf } from '#shared/sim/create-world.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import { texts } from '#text/play'
import { PACING_POLL_MS, SelfPacing } from '#shared/analysis/decisions/self-pacing.ts'
import type { PacingView } from '#shared/analysis/decisions/self-pacing.ts'
import { describeReason } from '../api/server-errors.ts'
import type { RoomConnection, MessageHandlers } from './connection.ts'
import type { RequestResult, RequestType, RequestBodies } from './requests.ts'
import { SLEEP_GAP_MS } from './wake-events.ts'
import { createNullConnection } from './null-connection.ts'
import { createLocalLobby } from './lobby-view.ts'
import type { LobbyView } from './lobby-view.ts'

/** A round that runs in the page, without a server. */
export interface LocalRound {
  mission: Mission
  seed: Seed
  settings: Settings
  steps: readonly PlanStep[]
  /** The local player's seat. */
  seat: number
  name: string
  /** The cluster's name. */
  cluster: string
  /** The score that `onFact` keeps, if any. */
  results?: LiveCluster['results']
  /** As in `SimulationDeps`. */
  onInstantEnd?: () => void
  /** The progress before a reload. The round resumes there, paused. */
  played?: RoundProgress
}

/** The inputs of a round up to a simulated time. */
export interface RoundProgress {
  inputs: readonly Input[]
  untilMs: number
}

/** An input without `atMs`. It takes effect at the current time. */
type UntimedInput = Input extends infer Variant ? (Variant extends Input ? Omit<Variant, 'atMs'> : never) : never

export interface LocalConnection extends RoomConnection {
  readonly sim: Simulation
  /** All inputs so far, from which a recording can be built. */
  readonly inputs: readonly Input[]
  readonly lobby: ReadonlySignal<LobbyView>
  /** Undefined unless the round is self-paced. */
  readonly pacing: ReadonlySignal<PacingView | undefined>
  /** Lets a self-paced round go on after a mistake. */
  dismissVerdict(): void
  submit(input: UntimedInput): void
  pause(on: boolean): void
  end(): void
  /** Skips ahead until `isDue` holds for the state of the student's node, it stops or restarts, or the round ends. */
  skipUntil(isDue: (self: Self) => boolean): void
}

/** While skipping ahead, the node's state is checked at this interval of simulated time. */
const SKIP_STEP_MS = 250
const TIMER_MS_MAX = 1_000

/**
 * Starts a round in the page and sends one seat exactly the messages that a room would send. `onFact` receives every
 * fact (simulation event), including those that only an instructor would see.
 */
export function createLocalConnection(
  round: LocalRound,
  on: MessageHandlers,
  onFact: (fact: Fact) => void,
): LocalConnection {
  const { mission, settings, seed, seat, results, onInstantEnd } = round
  const { durationMs } = settings
  const now = (): number => performance.now()
  const ids = nodeIds(settings.nodes)
  const inputs: Input[] = []
  let moveCount = 0
  const leaders = watchLeaders(mission)
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    onFact(fact)
    view.observe(fact)
  }
  const sim: Simulation = startSimulation({ mission, faults, sink, onInstantEnd }, seed, settings)
  const view = new SeatView({ header: { round: 1, missionId: mission.id }, mission, sim, results }, seat)
  const page = {
    send: <K extends keyof MessagesToClient>(type: K, message: MessagesToClient[K]): void => {
      on[type]?.(message)
    },
  }
  const normalSpeed = mission.setup.speed(settings.level)
  const clock = new SimClock(0, normalSpeed)
  const pacing = settings.isSelfPaced ? new SelfPacing(mission, sim, seat) : null
  const pacingView = signal(pacing?.view)
  let nextPollMs = pacing === null ? Infinity : PACING_POLL_MS
  const plan = new RunningPlan(round.steps, { seed: null })
  let timer: ReturnType<typeof setTimeout> | undefined
  let lastRunMs = now()
  let closed = false

  const seats = ids.slice(0, seatCountOf(mission, ids.length)).map((node, index) => ({
    node,
    student: index === seat ? '1' : '',
    name: index === seat ? round.name : '',
    here: index === seat,
    playedBy: settings.playedBy[index] ?? 'bot',
  }))
  const lobby = signal(
    createLocalLobby({
      missionId: mission.id,
      level: settings.level,
      clusterSize: seats.length,
      speed: clock.speed,
      durationMs,
      readAtMs: now(),
      clusters: [{ name: round.cluster, seats }],
    }),
  )
  const publishLobby = (): void => {
    lobby.value = {
      ...lobby.value,
      paused: !clock.running,
      speed: clock.speed,
      elapsedMs: sim.world.nowMs,
      readAtMs: now(),
      phase: sim.world.ended ? 'debrief' : 'round',
    }
  }

  const applyInput = (input: Input): void => {
    inputs.push(input)
    if (input.kind === 'act') moveCount++
    if (pacing === null) sim.submit(input)
    else pacing.submit(input)
    plan.markApplied(input)
  }

  /** Skips the time that the laptop slept. The clock kept running, but nobody could play. */
  function skipSleep(): void {
    const hasSlept = clock.running && clock.speed > 0 && now() - lastRunMs > SLEEP_GAP_MS
    lastRunMs = now()
    if (!hasSlept) return
    clock.set(sim.world.nowMs, lastRunMs)
    // Resynchronise the page, whose clocks have run ahead.
    view.sendSnapshot(page)
    publishLobby()
  }

  /** Advances the simulation, applying the fault plan on the way. */
  function simulateUntil(targetMs: number): void {
    runPlanUntil(sim, leaders, plan, Math.min(durationMs, targetMs + 1), applyInput)
    if (!sim.world.ended) sim.runUntil(Math.max(sim.world.nowMs, targetMs))
    if (targetMs >= durationMs && !sim.world.ended) applyInput({ kind: 'end', atMs: durationMs })
  }

  /**
   * Like `simulateUntil`, but a self-paced round stops early if the student is asked. Not so while recorded inputs are
   * replayed, which include the answers of both the student and the node.
   */
  function advanceTo(targetMs: number, isReplaying = false): void {
    const isStopped = (): boolean => sim.world.ended || (pacing?.speed === 0 && !isReplaying)
    for (; nextPollMs <= targetMs && nextPollMs < durationMs && !isStopped(); nextPollMs += PACING_POLL_MS) {
      simulateUntil(nextPollMs)
      const answer = pacing?.poll()
      if (answer && !isReplaying) applyInput(answer)
    }
    if (!isStopped()) simulateUntil(targetMs)
  }

  /** Advances the simulation to the current time. */
  function run(): void {
    skipSleep()
    advanceTo(Math.min(durationMs, Math.floor(clock.simTimeAt(now()))))
  }

  /** Gives the clock the speed that a self-paced round calls for. */
  function followPacing(): void {
    if (pacing === null) return
    pacingView.value = pacing.view
    if (clock.speed === normalSpeed * pacing.speed) return
    clock.setSpeed(normalSpeed * pacing.speed, now())
    clock.set(sim.world.nowMs, now())
    publishLobby()
    view.resyncClock(page)
  }

  function pump(): void {
    if (closed) return
    run()
    view.flush(page)
    followPacing()
    clearTimeout(timer)
    if (sim.world.ended) {
      if (lobby.value.phase === 'round') {
        clock.pause(now())
        publishLobby()
      }
      return
    }
    const nextMs = Math.min(sim.nextAtMs() ?? durationMs, plan.nextAtMs() ?? durationMs, durationMs, nextPollMs)
    const waitMs = clock.wallTimeAt(nextMs) - now()
    if (waitMs < Infinity) timer = setTimeout(pump, Math.min(TIMER_MS_MAX, Math.max(0, Math.ceil(waitMs))))
  }

  const applyInputNow = (input: UntimedInput): void => {
    if (!sim.world.ended) applyInput({ ...input, atMs: sim.world.nowMs } as Input)
    pump()
  }

  const submit = (input: UntimedInput): void => {
    run()
    applyInputNow(input)
  }

  const act = (action: SentAction): RequestResult | Promise<RequestResult> => {
    run()
    const { nowMs, factCount } = sim.world
    // These are the limits of a homework replay, so every round that was played here can be handed in.
    if (!hasRoomForMove(moveCount, factCount, durationMs - nowMs))
      return describeReason({ code: 'action-limit-reached' }).then(reason => ({ ok: false, reason }))
    const parsed = parseAction({ mission, sim }, seat, action)
    if (!parsed.ok) return { ok: false, reason: parsed.refusal }
    if (settings.isHomework && pacing?.isAnswer({ kind: 'act', atMs: nowMs, seat, action: parsed.action }) === false)
      return { ok: false, reason: texts.pacing.cardsOnly }
    // Submit at the instant at which the action was parsed, because homework verification parses it again at that
    // instant.
    applyInputNow({ kind: 'act', seat, action: parsed.action })
    return { ok: true }
  }

  function receive(body: RequestBodies[RequestType]): RequestResult | Promise<RequestResult> {
    if ('action' in body) return act(body.action as SentAction)
    return { ok: false, reason: '' }
  }

  /**
   * Replays recorded inputs, except faults and halts. The fault plan generates those again, which also restores how
   * long it has been waiting for a leader. It also skips the bets in a round that version 1.1 saved.
   */
  function replayProgress({ inputs: recordedInputs, untilMs }: RoundProgress): void {
    for (const input of recordedInputs) {
      if (input.kind === 'fault' || input.kind === 'halt' || input.kind === 'bet') continue
      advanceTo(input.atMs, true)
      if (!sim.world.ended) applyInput(input)
    }
    advanceTo(untilMs, true)
    clock.set(untilMs, now())
    publishLobby()
  }

  if (round.played === undefined) clock.run(now())
  // Defer the first message until the caller has the connection.
  queueMicrotask(() => {
    if (round.played !== undefined) replayProgress(round.played)
    page.send('welcome', { token: '', student: '1', nextSeq: 1 })
    view.sendSnapshot(page)
    pump()
  })
  return {
    ...createNullConnection(lobby),
    sim,
    inputs,
    lobby,
    pacing: pacingView,
    request: (_type, body) => Promise.resolve(receive(body)),
    resync: () => view.sendSnapshot(page),
    dismissVerdict() {
      pacing?.dismissVerdict()
      pump()
    },
    submit,
    pause(shouldPause) {
      if (shouldPause) {
        run()
        clock.pause(now())
      } else {
        lastRunMs = now()
        clock.run(lastRunMs)
      }
      pump()
      publishLobby()
    },
    end() {
      submit({ kind: 'end' })
    },
    skipUntil(isDue) {
      run()
      const isCrashed = (): boolean => sim.world.nodes[seat]?.isUp === false
      const isRunning = (): boolean => !isCrashed() && sim.world.nodes[seat]?.pausedAtMs === null
      const goesOn = isCrashed() ? isCrashed : () => isRunning() && !isDue(sim.self(seat))
      while (!sim.world.ended && goesOn()) {
        clock.set(sim.world.nowMs + SKIP_STEP_MS, now())
        run()
      }
      // A snapshot instead of steps, so that the page does not animate all the skipped messages at once.
      view.sendSnapshot(page)
      pump()
      publishLobby()
    },
    close() {
      closed = true
      clearTimeout(timer)
    },
  }
}
