import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Settings } from '#shared/sim/model/types.ts'
import { Button } from '../../components/controls.tsx'
import { INITIAL_PROGRESS, TUTORIAL_STEPS, advanceTutorial } from '../../solo/tutorial-steps.ts'
import type { TutorialCue, TutorialProgress } from '../../solo/tutorial-steps.ts'
import { createLocalGame } from '../../solo/local-game.ts'
import type { LocalGame } from '../../solo/local-game.ts'
import { tutorialMission } from '../../solo/tutorial-mission.ts'
import type { TutorialSelf } from '../../solo/tutorial-mission.ts'
import { texts } from '../../texts/solo.ts'
import { RoundScreen } from './round/round.tsx'
import './tutorial.css'

const t = texts.tutorial
const mission = tutorialMission as unknown as Mission
const SEED = 7
const NODES = 3
const DURATION_MS = 20 * 60_000
/** The tutorial simulates a slow node by pausing it. A pause lasts at most 45 s, so it is renewed before it ends. */
const PAUSE_MS = 45_000
const PAUSE_RENEWAL_MS = 40_000

function createTutorialGame(name: string): LocalGame {
  const settings: Settings = {
    nodes: NODES,
    level: 'L0',
    clockOffsetsMs: [0, 0, 0],
    latency: mission.setup.latency,
    syncMs: 30,
    beliefs: {},
    hasClients: false,
    durationMs: DURATION_MS,
    playedBy: nodeIds(NODES).map((_, seat) => (seat === 0 ? 'student' : 'bot')),
  }
  return createLocalGame({ mission, seed: SEED, settings, steps: [], seat: 0, name, cluster: texts.cluster })
}

/** The 90-second tutorial, with three nodes played by hand. `onClose` receives whether the student completed it. */
export function Tutorial({ name, onClose }: { name: string; onClose: (done: boolean) => void }) {
  const { game, link } = useMemo(() => createTutorialGame(name), [])
  const [progress, setProgress] = useState<TutorialProgress>(INITIAL_PROGRESS)
  const progressRef = useRef(INITIAL_PROGRESS)
  const paused = useRef<{ node: string; atMs: number; n: number } | null>(null)
  useEffect(() => () => game.close(), [])

  const pauseNode = (node: string): void => {
    const n = (paused.current?.n ?? 0) + 1
    paused.current = { node, atMs: link.sim.world.nowMs, n }
    link.submit({ kind: 'fault', id: `slow${n}`, type: 'pause', params: { nodes: [node] }, durationMs: PAUSE_MS })
  }
  const applyCue = (cue: TutorialCue): void => {
    if (cue?.do === 'pause') pauseNode(cue.node)
    if (cue?.do === 'wake') {
      paused.current = null
      link.submit({ kind: 'halt' })
    }
    if (cue?.do === 'greet')
      link.submit({ kind: 'act', seat: nodeIds(NODES).indexOf(cue.from), action: { kind: 'hello', peer: 'A' } })
  }
  const seat = game.student.seat.value
  useEffect(() => {
    const pollTimer = setInterval(() => {
      const self = game.student.seat.peek()?.self
      if (self === undefined) return
      const { progress, cue } = advanceTutorial(progressRef.current, {
        ...self,
        clockMs: game.student.clockMs(),
      } as TutorialSelf)
      if (progress !== progressRef.current) {
        progressRef.current = progress
        setProgress(progress)
        applyCue(cue)
      }
      const pausedNode = paused.current
      if (pausedNode !== null && link.sim.world.nowMs - pausedNode.atMs > PAUSE_RENEWAL_MS) pauseNode(pausedNode.node)
    }, 200)
    return () => clearInterval(pollTimer)
  }, [])

  if (seat === null) return null
  const [title = '', note = ''] = t.steps[progress.step]
  const n = TUTORIAL_STEPS.indexOf(progress.step) + 1
  const done = progress.step === 'done'
  return (
    <RoundScreen
      game={game}
      lobby={link.lobby.value}
      seat={seat}
      coach={
        <section class={done ? 'coach coach-done' : 'coach'} aria-label={t.mission.title}>
          <div role="status">
            <small>{t.stepOf(n, TUTORIAL_STEPS.length)}</small>
            <b>{done ? t.doneTitle : title}</b>
            <span>{done ? t.done : note}</span>
          </div>
          {done ? (
            <Button kind="primary" onClick={() => onClose(true)}>
              {t.back}
            </Button>
          ) : (
            <Button kind="quiet" onClick={() => onClose(false)}>
              {t.skip}
            </Button>
          )}
        </section>
      }
    />
  )
}
