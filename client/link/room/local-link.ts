import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { faults } from '#shared/faults/index.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { watchFigures } from '#shared/analysis/recent-figures.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { runPlanned } from '#shared/chaos/run-plan.ts'
import { Pace } from '#shared/classroom/sim-clock.ts'
import { foreseen } from '#shared/seat/prediction.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import { actionOf } from '#shared/seat/action.ts'
import type { SentAction } from '#shared/seat/action.ts'
import type { Seed, Settings } from '#shared/sim/model/types.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import { start } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { nodeIds } from '#shared/sim/create.ts'
import type { ToClient } from '#shared/wire/messages.ts'
import type { Link, LobbyView } from './connection.ts'
import type { Answer, Asking, Bodies } from './requests.ts'
import { sleptMs } from './wake-events.ts'

/** A round that this page plays by itself: what the room is elsewhere. */
export interface LocalRound {
  scenario: Scenario
  seed: Seed
  settings: Settings
  steps: readonly PlanStep[]
  /** Who is at the page. */
  seat: number
  name: string
  /** What the cluster is called. */
  cluster: string
  /** What was played of it before the page was loaded anew. It then waits there, paused. */
  played?: PlayedSoFar
}

/** The inputs of a round up to a time, in simulated ms. */
export interface PlayedSoFar {
  inputs: readonly Input[]
  untilMs: number
}

/** An input without its time: it happens now. */
type Now = Input extends infer One ? (One extends Input ? Omit<One, 'atMs'> : never) : never

export interface LocalLink extends Link {
  readonly sim: Simulation
  /** All inputs so far, of which a recording is made. */
  readonly inputs: readonly Input[]
  readonly lobby: ReadonlySignal<LobbyView>
  submit(input: Now): void
  pause(on: boolean): void
  end(): void
  /** Plays the rest of the round at once, in which the student does nothing. */
  runOut(): void
}

const timerMsMost = 1_000
/** Figures are told this often at most, in wall ms. */
const FIGURES_MS = 500

/**
 * Runs a round in the page, and tells the student at one seat what a room would tell, and no more. It begins at once.
 * `onFact` sees every fact, as the instructor would.
 */
export function localLink(
  round: LocalRound,
  on: { [K in keyof ToClient]?: (message: ToClient[K]) => void },
  onFact: (fact: Fact) => void,
): LocalLink {
  const { scenario, settings, seed, seat } = round
  const { durationMs } = settings
  const now = (): number => performance.now()
  const ids = nodeIds(settings.nodes)
  const inputs: Input[] = []
  const leaders = watchLeaders(scenario)
  const sim: Simulation = start(
    {
      scenario,
      faults,
      sink: fact => {
        leaders.take(fact)
        view.take(fact)
        figures.take(fact)
        onFact(fact)
      },
    },
    seed,
    settings,
  )
  const figures = watchFigures(scenario, sim.world)
  let figuresMs = -Infinity
  const view = new SeatView({ header: { round: 1, scenario: scenario.id }, scenario, sim }, seat)
  const page = {
    send: <K extends keyof ToClient>(type: K, message: ToClient[K]): void => {
      on[type]?.(message)
    },
  }
  const pace = new Pace(0, scenario.speed(settings.level))
  const plan = new RunningPlan(round.steps, { seed: null })
  let timer: ReturnType<typeof setTimeout> | undefined
  let ranMs = now()
  let closed = false

  const lobby = signal<LobbyView>({
    title: '',
    code: '',
    phase: 'round',
    round: 1,
    scenario: scenario.id,
    level: settings.level,
    clusterSize: settings.nodes,
    minutes: durationMs / 60_000,
    sameLuck: false,
    chosen: {},
    paused: false,
    whyPaused: '',
    readback: '',
    speed: pace.speed,
    elapsedMs: 0,
    durationMs,
    here: 1,
    sharedLaptops: false,
    scoresLive: false,
    standInAfterS: 0,
    readAtMs: now(),
    clusters: [
      {
        name: round.cluster,
        seats: ids.map((node, at) => ({
          node,
          student: at === seat ? '1' : '',
          name: at === seat ? round.name : '',
          here: at === seat,
          playedBy: settings.playedBy[at] ?? 'bot',
        })),
      },
    ],
  })
  const tell = (): void => {
    lobby.value = {
      ...lobby.value,
      paused: !pace.running,
      speed: pace.speed,
      elapsedMs: sim.world.nowMs,
      readAtMs: now(),
      phase: sim.world.ended ? 'debrief' : 'round',
    }
  }

  const put = (input: Input): void => {
    inputs.push(input)
    sim.submit(input)
    plan.took(input)
  }

  /** A laptop may sleep without a word while its clock goes on. Nobody played meanwhile, so that time is left out. */
  function skipSleep(): void {
    const hasSlept = pace.running && now() - ranMs > sleptMs
    ranMs = now()
    if (!hasSlept) return
    pace.set(sim.world.nowMs, ranMs)
    // The page's clocks have run ahead.
    view.tellAll(page)
    tell()
  }

  /** Runs the world to where it should be by now, with what is planned on the way. */
  function run(): void {
    skipSleep()
    const target = Math.min(durationMs, Math.floor(pace.at(now())))
    runPlanned(sim, leaders, plan, Math.min(durationMs, target + 1), put)
    if (!sim.world.ended) sim.runUntil(Math.max(sim.world.nowMs, target))
    if (target >= durationMs && !sim.world.ended) put({ kind: 'end', atMs: durationMs })
  }

  function pump(): void {
    if (closed) return
    run()
    view.flush(page)
    // As in a class: at L3 the student watches them, at every level they come at the end.
    if (sim.world.ended || (settings.level === 'L3' && (now() - figuresMs >= FIGURES_MS || !pace.running))) {
      figuresMs = now()
      page.send('figures', figures.at(sim.world.nowMs))
    }
    clearTimeout(timer)
    if (sim.world.ended) {
      if (lobby.value.phase === 'round') {
        pace.pause(now())
        tell()
      }
      return
    }
    const nextMs = Math.min(sim.nextAtMs() ?? durationMs, plan.nextAtMs() ?? durationMs, durationMs)
    const waitMs = pace.wallAt(nextMs) - now()
    if (waitMs < Infinity) timer = setTimeout(pump, Math.min(timerMsMost, Math.max(0, Math.ceil(waitMs))))
  }

  const putNow = (input: Now): void => {
    if (!sim.world.ended) put({ ...input, atMs: sim.world.nowMs } as Input)
    pump()
  }

  const submit = (input: Now): void => {
    run()
    putNow(input)
  }

  const act = (action: SentAction): Answer => {
    run()
    const read = actionOf({ scenario, sim }, seat, action)
    if (!read.ok) return { ok: false, reason: read.refusal }
    // In the very millisecond in which it was read: whoever checks a homework reads it there again.
    putNow({ kind: 'act', seat, action: read.action })
    return { ok: true }
  }

  /** Of all questions only that of the own crash is asked here. */
  const answer = (given: { option: number; confidence: number }): Answer => {
    run()
    const input = view.told === null ? null : foreseen({ scenario, sim }, seat, view.told, given)
    if (input === null) return { ok: false, reason: '' }
    submit(input)
    return { ok: true }
  }

  function receive(body: Bodies[Asking]): Answer {
    if ('action' in body) return act(body.action as SentAction)
    if ('option' in body) return answer(body)
    if (!('bet' in body)) return { ok: false, reason: '' }
    submit({ kind: 'bet', seat, ...body })
    return { ok: true }
  }

  /** The plan puts its own inputs in again: so it knows how long it has waited for a leader. */
  function playAgain({ inputs: before, untilMs }: PlayedSoFar): void {
    for (const input of before) {
      if (input.kind === 'fault' || input.kind === 'halt') continue
      pace.set(input.atMs, now())
      run()
      if (!sim.world.ended) put(input)
    }
    pace.set(untilMs, now())
    run()
    tell()
  }

  if (round.played === undefined) pace.run(now())
  // Whoever made this link has it in hand before the first word comes.
  queueMicrotask(() => {
    if (round.played !== undefined) playAgain(round.played)
    page.send('welcome', { token: '', student: '1', nextSeq: 1 })
    view.tellAll(page)
    pump()
  })
  return {
    sim,
    inputs,
    lobby,
    state: signal('live' as const),
    refusal: signal(null),
    refusedBy: signal(null),
    blocked: signal(false),
    busy: signal(false),
    proxyFault: signal(null),
    rttMs: signal(null),
    request: (_type, body) => Promise.resolve(receive(body)),
    resync: () => view.tellAll(page),
    look: () => undefined,
    askAlike: () => undefined,
    submit,
    pause(stand) {
      if (stand) {
        run()
        pace.pause(now())
      } else {
        ranMs = now()
        pace.run(ranMs)
      }
      pump()
      tell()
    },
    end() {
      submit({ kind: 'end' })
    },
    runOut() {
      run()
      pace.set(durationMs, now())
      pump()
    },
    close() {
      closed = true
      clearTimeout(timer)
    },
  }
}
