// A cluster of bots under the instructor's own stage, fault buttons and safety panel. `BotCluster` arranges the parts
// for the page `/bots`, and the step of a lesson arranges them within the instructor's frame.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import {
  botSetupOfOutage,
  DEFAULT_BOT_SETUP,
  findInvalidField,
  outageOf,
  outageVersionOf,
} from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { invariantName } from '#shared/describe/invariant-name.ts'
import { describeOutage } from '#shared/describe/outage.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { SEEDS_TRIED } from '#shared/wire/bots.ts'
import type { BotRunStatus } from '#shared/wire/bots.ts'
import { texts } from '#text/bots'
import { lazyComponent } from '../../components/hooks/use-loaded.ts'
import { Button, Notice } from '../../components/index.ts'
import { getMissionIfLoaded, missionIds } from '../../loader/missions.ts'
import type { ObservedCluster } from '../../model/cluster/instructor-model.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'
import { openReplay } from '../../navigation/open-replay.ts'
import { classTimeMs } from '../../room/class-time.ts'
import { NextButton } from '../instructor/frame/next-button.tsx'
import type { NavAction } from '../instructor/lesson/navigation.ts'
import { CentreColumn, SideColumn, useTool } from '../instructor/round/cluster-columns.tsx'
import { projection, useProjectionSource } from '../instructor/state/projection.ts'
import type { ProjectionSource } from '../instructor/state/projection.ts'
import { networkDurationMs } from '../instructor/faults/fault-commands.ts'
import { SafetyPanel } from '../instructor/round/safety-panel.tsx'
import { NextEventButton, pauseAction, RoundTime, SpeedMenu } from '../instructor/round/time-controls.tsx'
import { requireRound, selectedCluster, subscribeToClusters } from '../instructor/state/session.ts'
import type { ClusterProps } from '../instructor/state/session.ts'
import { BotsConnection } from './bots-connection.ts'
import { describeRuns } from './comparison.ts'
import { ClusterFields, FaultFields } from './setup-fields.tsx'
import './bots.css'

const ProjectedHere = lazyComponent(async () => (await import('../instructor/round/projected-here.tsx')).ProjectedHere)

interface BotClusterProps {
  /** A change restarts the run. */
  setup: BotSetup
  onChange(setup: BotSetup): void
  /** Returns the page's top bar, with the clock and the speed in it. */
  renderTopBar(controls: ComponentChildren): ComponentChildren
}

/** Runs a cluster of bots for as long as the calling component is mounted. `run` is null until it has started. */
export function useBots(setup: BotSetup): { run: RunProps | null; error: string | null } {
  const bots = useMemo(() => new BotsConnection(), [])
  useLayoutEffect(() => {
    // Nobody waits for a partition to end here, and some harm takes minutes to show.
    const classDurationMs = networkDurationMs.peek()
    networkDurationMs.value = null
    return () => {
      networkDurationMs.value = classDurationMs
      bots.close()
    }
  }, [])
  const mission = getMissionIfLoaded(setup.missionId)
  const error = describeInvalidSetup(mission, setup)
  const isPlayable = mission !== null && error === null
  useLayoutEffect(() => {
    if (isPlayable) bots.start(setup)
  }, [isPlayable, JSON.stringify(setup)])
  const { session } = bots
  const lobby = session.link.lobby.value
  const cluster = selectedCluster(session)
  const status = bots.status.value
  const hasStarted = error === null && lobby !== null && cluster !== null && status !== null
  return { run: hasStarted ? { bots, session, lobby, cluster, status } : null, error }
}

/** Runs a cluster of bots, and fills the page with it. The page must call `listenForKeys`. */
export function BotCluster({ renderTopBar, ...choice }: BotClusterProps) {
  const { run, error } = useBots(choice.setup)
  return (
    <>
      {run && <BotProjection {...run} classCode={null} onUnanswered={enterFullScreen} />}
      {run && projection.state.value === 'here' ? (
        <ProjectedHere {...run} />
      ) : (
        <div class="frame bots">
          {renderTopBar(run && <RunControls {...run} />)}
          {run ? <RunColumns {...run} {...choice} /> : <NotStarted {...choice} error={error} />}
          {run && <BottomBar {...run} />}
        </div>
      )}
    </>
  )
}

type SetupChoice = Pick<BotClusterProps, 'setup' | 'onChange'>

/** Says that the bots are starting, or why they cannot. */
export function NotStarted({ setup: { missionId }, onChange, error }: SetupChoice & { error: string | null }) {
  const reset = (): void => onChange({ ...DEFAULT_BOT_SETUP, ...(missionIds.includes(missionId) && { missionId }) })
  return error === null ? (
    <p class="bots-wait" role="status">
      {texts.starting}
    </p>
  ) : (
    <InvalidSetup error={error} onReset={reset} />
  )
}

/** Returns why bots cannot play a set-up, or null if they can or its mission is still loading. */
function describeInvalidSetup(mission: Mission | null, setup: BotSetup): string | null {
  if (!missionIds.includes(setup.missionId)) return texts.invalid.mission({ value: setup.missionId })
  const field = mission && findInvalidField(mission, setup)
  if (field === 'faults' || field === 'chosen') return texts.invalid.otherMission[field]
  return field && texts.invalid[field]({ value: String(setup[field]) })
}

export function InvalidSetup({ error, onReset }: { error: string; onReset(): void }) {
  return (
    <div class="bots-wait" role="alert">
      <h2>{texts.invalid.title}</h2>
      <p>{error}</p>
      <Button kind="primary" onClick={onReset}>
        {texts.invalid.useDefaults}
      </Button>
    </div>
  )
}

export interface RunProps extends ClusterProps {
  bots: BotsConnection
  status: BotRunStatus
}

/** The clock, the speed and Start again, for a top bar. */
export function RunControls({ bots, session, lobby, status }: RunProps) {
  return (
    <>
      <RoundTime session={session} lobby={lobby} />
      {lobby.phase === 'round' && <SpeedMenu session={session} lobby={lobby} />}
      <Button kind="quiet" onClick={() => bots.start(status.setup)}>
        {texts.restart}
      </Button>
    </>
  )
}

/** The lists of the set-up, the stage, the fault buttons and the safety panel. */
export function RunColumns({ setup, onChange, ...run }: SetupChoice & RunProps) {
  const { session, status } = run
  const { mission } = requireRound(session)
  // While another mission loads, the lists stay those of the running one.
  const chosenMission = getMissionIfLoaded(setup.missionId)
  const fields = chosenMission === null ? { mission, setup: status.setup } : { mission: chosenMission, setup }
  return (
    <>
      <ClusterFields {...fields} onChange={onChange} />
      <Comparison {...run} setup={fields.setup} onChange={onChange} />
      <RunCluster {...run}>
        <FaultFields {...fields} onChange={onChange} />
      </RunCluster>
    </>
  )
}

/** What this run and the earlier ones have shown, and the button for an outage's cure. */
export function Comparison({ session, status, setup, onChange }: SetupChoice & RunProps) {
  const { mission } = requireRound(session)
  return (
    <div class="bots-comparison">
      <p role="status">{describeRuns(mission, status)}</p>
      <CureButton mission={getMissionIfLoaded(setup.missionId) ?? mission} setup={setup} onChange={onChange} />
    </div>
  )
}

/** The stage, the fault buttons and the safety panel. `children` form a column before them. */
export function RunCluster({ children, ...run }: RunProps & { children?: ComponentChildren }) {
  const { session, lobby, cluster } = run
  const tools = useTool(run)
  const columnProps = { session, lobby, cluster, mission: requireRound(session).mission, ...tools }
  const isViewingNode = tools.tool?.kind === 'node-view'
  return (
    <>
      <div class={isViewingNode ? 'frame-columns instructor-view is-node-view' : 'frame-columns instructor-view'}>
        {!isViewingNode && children}
        <CentreColumn
          {...columnProps}
          botLabels={{ status: <RunStatus {...run} />, markOf: node => describeMarks(run, node) || null }}
        />
        {!isViewingNode && <SideColumn {...columnProps} Panel={SafetyPanel} />}
      </div>
      <div class="instructor-say">
        {session.notice.value !== null && <Notice kind="info">{session.notice.value}</Notice>}
      </div>
    </>
  )
}

/** Plays an outage cured, or as it happened. It stays one button, so that it keeps the focus. */
function CureButton({ mission, setup, onChange }: SetupChoice & { mission: Mission }) {
  const outage = outageOf(setup)
  if (outage === undefined) return null
  const next = outageVersionOf(mission, setup) === 'before' ? 'cured' : 'before'
  return (
    <Button onClick={() => onChange(botSetupOfOutage(outage, next))}>
      {texts.playOutage({ version: next, cure: describeOutage(outage.id).cure })}
    </Button>
  )
}

/** Says whether a node has a secret role, or is the only one with the misconception. */
function describeMarks({ cluster, status }: RunProps, node: NodeId): string {
  const role = cluster.secretRoles[node]
  return [role && texts.secretRole({ role }), node === status.soleBeliever && texts.believer].filter(Boolean).join(', ')
}

/** Names the outage, or else the mission and the belief. */
function describeSetup({ id, protocol }: Mission, { setup, soleBeliever }: BotRunStatus): string {
  const outage = outageOf(setup)
  if (outage !== undefined) return texts.caption.outage(describeOutage(outage.id))
  const statement = protocol.misconceptions[setup.rules ?? '']?.statement
  const mission = topicHeading(id).name
  return statement === undefined
    ? texts.caption.correct({ mission })
    : texts.caption.misconception({ mission, statement, believer: soleBeliever ?? 'all' })
}

interface BotProjectionProps extends RunProps, Pick<ProjectionSource, 'onUnanswered'> {
  /** The class whose projector view follows. Null lets any in this browser follow. */
  classCode: string | null
}

/** Offers the cluster to the projector, with its belief and its marks. */
export function BotProjection({ classCode, onUnanswered, ...run }: BotProjectionProps) {
  const { session, cluster, status } = run
  subscribeToClusters(session)
  const { mission } = requireRound(session)
  useProjectionSource({
    session,
    caption: {
      classCode,
      isClassRound: false,
      title: `${describeSetup(mission, status)} ${describeRuns(mission, status)}`.trimEnd(),
      notes: Object.fromEntries(cluster.nodes.map(node => [node, describeMarks(run, node)])),
    },
    onUnanswered,
  })
  return null
}

function RunStatus({ session, lobby, cluster, status: { soleBeliever } }: RunProps) {
  subscribeToClusters(session)
  return (
    <p class="stage-status">
      {soleBeliever !== null && <span>{texts.soleBeliever({ node: soleBeliever })}</span>}
      {lobby.paused && <b>{texts.paused({ atMs: cluster.clock.at(classTimeMs()) })}</b>}
      {lobby.phase !== 'round' && <b>{texts.over}</b>}
    </p>
  )
}

/** A first leader needs about this much simulated time to hear from its followers. An earlier fault shows little. */
const SETTLING_MS = 6_000

function awaitsFirstLeader(cluster: ObservedCluster): boolean {
  const hasSettled =
    cluster.leaders().length > 0 && cluster.clock.at(classTimeMs()) >= cluster.leadersSinceMs + SETTLING_MS
  return cluster.hasLeaderRole && !hasSettled
}

/** Returns the sentence that says what the run is, or what to do next. */
export function chooseHint({ session, lobby, cluster, status }: RunProps): string {
  const { hints } = texts
  const { mission } = requireRound(session)
  const { protocol, scoring } = mission
  const misconception = protocol.misconceptions[status.setup.rules ?? '']
  const metric = scoring.metrics[misconception?.missesObjective ?? '']
  const { faults } = cluster.observer
  const isByHand = status.setup.faults === 'none'
  const awaitsFault = isByHand && faults.length === 0
  const outage = outageOf(status.setup)
  if (outage !== undefined) {
    const isShown = (status.findings?.value ?? 0) >= outage.point.min
    if (isShown && outageVersionOf(mission, status.setup) === 'before') return hints.cureOutage
    if (lobby.phase !== 'round') return hints.over
    return faults.length === 0 ? hints.watchOutage({ isSlow: lobby.speed <= 1 }) : hints.findings
  }
  if (misconception !== undefined && cluster.observer.violations.length > 0) return hints.cure
  if (status.repeatedCount > 0) return hints.repeating({ count: status.repeatedCount })
  if (metric !== undefined) return hints.objective({ metric: metric.title })
  if (status.isViolationMissing) return hints.noViolation({ count: SEEDS_TRIED })
  if (lobby.phase !== 'round') return hints.over
  if (awaitsFault && awaitsFirstLeader(cluster)) return hints.awaitLeader
  if (misconception === undefined) return hints.choose
  if (awaitsFault) return hints.inject({ invariant: invariantName(mission, misconception.violates[0] ?? '') })
  if (isByHand && faults.every(({ endedMs }) => endedMs !== null)) return hints.ended
  return hints.watch({ isSlow: lobby.speed <= 1 })
}

/** Returns the action that ends the run, unless it is over, and opens its replay. */
export function useReplayAction({ bots, session, lobby }: RunProps): NavAction {
  const [isOpening, setIsOpening] = useState(false)
  async function endAndOpenReplay(): Promise<void> {
    if (isOpening) return
    setIsOpening(true)
    const error = await openReplay(await bots.end(), '')
    setIsOpening(false)
    if (error !== null) session.showNotice(texts[error])
  }
  return { label: lobby.phase === 'round' ? texts.endAndReplay : texts.openReplay, run: () => void endAndOpenReplay() }
}

function BottomBar(run: RunProps) {
  subscribeToClusters(run.session)
  const replay = useReplayAction(run)
  const isOver = run.lobby.phase !== 'round'
  return (
    <div class="frame-bottom">
      {!isOver && <Button onClick={replay.run}>{replay.label}</Button>}
      <p class="frame-prompt" role="status">
        {chooseHint(run)}
      </p>
      <div class="bots-pace">
        <NextEventButton {...run} />
        <NextButton action={isOver ? replay : pauseAction(run)} />
      </div>
    </div>
  )
}
