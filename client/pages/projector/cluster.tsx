// One cluster's true state, large enough for the back row. It needs no class, so a cluster of bots looks the same.

import { useMemo } from 'preact/hooks'
import type { ReadonlySignal } from '@preact/signals'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as all } from '#text/projector'
import { texts as resultTexts } from '#text/results'
import { useTick } from '../../components/hooks/use-tick.ts'
import { formatClassCode, InvariantStatusIcon, Stage } from '../../components/index.ts'
import { VERDICT_ICONS } from '../../components/verdict-icons.ts'
import { ReplicaTable } from '../../components/stage/replica-table.tsx'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { createClusterClock } from '../../model/cluster/cluster-clock.ts'
import { describeSkew } from '../../model/cluster/fault-state.ts'
import { createClusterObserver, PACKET_RETENTION_MS } from '../../model/cluster/observer.ts'
import type { SceneOptions } from '../../model/cluster/observer.ts'
import type {
  ClusterSetup,
  ClusterState,
  ProjectedCluster,
  SafetyStatus,
} from '../../model/cluster/projected-cluster.ts'
import type { StageScene } from '../../phaser/scene.ts'
import { classTimeMs } from '../../room/class-time.ts'
import { describeLastEvent, describeSituation, labelOfDrop } from './cluster-text.ts'
import { Screen } from './screen.tsx'
import './projector.css'
import './cluster.css'

const texts = all.cluster

const TICK_MS = 250

interface ClusterScreenProps {
  /** It changes many times a second, so the screen reads it at its own pace. */
  cluster: ReadonlySignal<ProjectedCluster | null>
}

/** Shows a projected cluster: its faults, the stage, the replicas and the invariants. */
export function ClusterScreen({ cluster }: ClusterScreenProps) {
  useTick(TICK_MS)
  const current = cluster.peek()
  const mission = current && getMissionIfLoaded(current.setup.missionId)
  if (current === null || mission === null) return null
  // A frame may be drawn between a change of cluster and the next render.
  const read = (): ProjectedCluster => {
    const latest = cluster.peek()
    return latest?.setup === current.setup ? latest : current
  }
  return <Picture mission={mission} cluster={current} read={read} />
}

interface PictureProps {
  mission: Mission
  cluster: ProjectedCluster
  read: () => ProjectedCluster
}

function Picture({ mission, cluster: { setup, state }, read }: PictureProps) {
  const { observer, sceneOf } = useMemo(() => observe(mission, setup), [setup])
  const scene = sceneOf(read())
  const { title, classCode, isClassRound } = state.caption
  const faults = scene.faults.toSorted((a, b) => Number(a.mark === 'none') - Number(b.mark === 'none'))
  return (
    <Screen
      class={faults.some(({ mark }) => mark !== 'none') ? 'projector-cluster has-fault' : 'projector-cluster'}
      title={
        faults.length === 0
          ? (labelOfDrop(mission, state) ?? texts.noFault)
          : [...new Set(faults.map(({ label }) => label))].join(' · ')
      }
      subtitle={title}
      aside={
        <span class="projector-timer">
          {isClassRound && <small>{texts.oneCluster({ mission: topicHeading(mission.id).name })}</small>}{' '}
          <b role="timer">{formatClock(scene.nowMs, 'm:ss')}</b>
        </span>
      }
      footer={
        <>
          <div>
            <p>{describeSituation({ mission, observer, nodes: setup.nodes }, state)}</p>
            <p role="status">
              <b>{state.speed === 0 && texts.paused}</b> {describeLastEvent(mission, state)}
            </p>
          </div>
          {classCode !== null && (
            <p>
              {texts.code} <b class="mono">{formatClassCode(classCode)}</b>
            </p>
          )}
        </>
      }
    >
      <Stage
        theme="light"
        label={texts.label}
        scene={() => sceneOf(read())}
        revision={state.speed === 0 && state}
        sparesProcessor={state.caption.sparesProcessor === true}
      />
      <div class="projector-cluster-side" style={{ '--nodes': setup.nodes.length }}>
        <ReplicaTable mission={mission} nodes={setup.nodes} badges={state.badges} partitions={scene.partitions} />
        <Safety mission={mission} {...state.safety} />
      </div>
    </Screen>
  )
}

let observedCount = 0

/** Creates an observer, and a function that brings it up to date and returns the scene of this instant. */
function observe(mission: Mission, { nodes, clockOffsetsMs }: ClusterSetup) {
  const observer = createClusterObserver(nodes, mission, PACKET_RETENTION_MS, clockOffsetsMs)
  const clock = createClusterClock(0, classTimeMs())
  const key = String(++observedCount)
  let factCount = 0
  let applied: { state: ClusterState; options: SceneOptions } | null = null

  function sceneOf({ facts, state }: ProjectedCluster): StageScene {
    const wallMs = classTimeMs()
    if (applied?.state !== state) {
      observer.add(facts.slice(factCount))
      factCount = facts.length
      clock.setSpeed(state.speed, wallMs)
      clock.sync(state.nowMs, wallMs)
      const note: SceneOptions['note'] = (seat, nowMs) => {
        const node = nodes[seat] ?? ''
        return [state.caption.notes?.[node], describeSkew(observer, node, nowMs)].filter(Boolean).join(', ')
      }
      applied = { state, options: { isPaused: state.speed === 0, note } }
    }
    // Lessons ask which side has a quorum, so the stage does not say.
    return { ...observer.sceneAt(clock.at(wallMs), state.badges, applied.options), key, quorumSize: undefined }
  }
  return { observer, sceneOf }
}

/** Gives the verdict, and names the first violated invariant, or else counts those that held. */
function Safety({ mission, verdict, heldCount, untestedCount, violations }: SafetyStatus & { mission: Mission }) {
  const [first] = violations
  return (
    <section class={verdict === 'violated' ? 'projector-safety is-violated' : 'projector-safety'} role="status">
      <h2>
        <InvariantStatusIcon state={VERDICT_ICONS[verdict]} /> {resultTexts.verdicts[verdict]}
      </h2>
      {first === undefined ? (
        <p>{texts.counts({ heldCount, untestedCount })}</p>
      ) : (
        <p>{texts.violated({ invariant: invariantName(mission, first.invariant), more: violations.length - 1 })}</p>
      )}
    </section>
  )
}
