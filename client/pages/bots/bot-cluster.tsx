// A cluster of bots under the instructor's own stage, fault buttons and safety panel. The page `/bots` and the step of
// a lesson both show it.

import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useMemo, useState } from 'preact/hooks'
import { findInvalidField } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { SEEDS_TRIED } from '#shared/wire/bots.ts'
import type { BotRunStatus } from '#shared/wire/bots.ts'
import { texts } from '#text/bots'
import { lazyComponent } from '../../components/hooks/use-loaded.ts'
import { Button, Notice } from '../../components/index.ts'
import { getMissionIfLoaded, missionIds } from '../../loader/missions.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'
import { openReplay } from '../../navigation/open-replay.ts'
import { classTimeMs } from '../../room/class-time.ts'
import { NextButton } from '../instructor/frame/next-button.tsx'
import type { NavAction } from '../instructor/lesson/navigation.ts'
import { CentreColumn, SideColumn, useTool } from '../instructor/round/cluster-columns.tsx'
import { projection, useProjectionSource } from '../instructor/state/projection.ts'
import { SafetyPanel } from '../instructor/round/safety-panel.tsx'
import { pauseAction, RoundTime, SpeedMenu, stepToNextEvent } from '../instructor/round/time-controls.tsx'
import { requireRound, selectedCluster, subscribeToClusters } from '../instructor/state/session.ts'
import type { ClusterProps } from '../instructor/state/session.ts'
import { DEFAULT_SETUP } from './address.ts'
import { BotsConnection } from './bots-connection.ts'
import { BotSetupFields } from './setup-fields.tsx'
import './bots.css'

const ProjectedHere = lazyComponent(async () => (await import('../instructor/round/projected-here.tsx')).ProjectedHere)

export interface BotClusterProps {
  /** A change restarts the run. */
  setup: BotSetup
  onChange(setup: BotSetup): void
  /**
   * Given by a page that shows nothing else: returns its top bar, with the clock and the speed in it. Pause is then the
   * yellow button, and has the Space key. Without it, the surrounding page keeps both.
   */
  renderTopBar?(controls: ComponentChildren): ComponentChildren
  /** The class whose projector view follows. Default: any in this browser. */
  classCode?: string
}

/** Runs a cluster of bots for as long as it is mounted, and fills its parent. The page must call `listenForKeys`. */
export function BotCluster(props: BotClusterProps) {
  const { setup, onChange, renderTopBar } = props
  const bots = useMemo(() => new BotsConnection(), [])
  useLayoutEffect(() => () => bots.close(), [])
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
  if (error === null && lobby !== null && cluster !== null && status !== null) {
    const run = { bots, session, lobby, cluster, status }
    return (
      <>
        <BotProjection {...run} classCode={props.classCode ?? null} />
        {projection.state.value === 'here' ? <ProjectedHere {...run} /> : <Run {...props} {...run} />}
      </>
    )
  }
  return (
    <div class="frame bots">
      {renderTopBar?.(null)}
      {error === null ? (
        <p class="bots-wait" role="status">
          {texts.starting}
        </p>
      ) : (
        <InvalidSetup
          error={error}
          onReset={() => onChange({ ...DEFAULT_SETUP, ...(mission && { missionId: mission.id }) })}
        />
      )}
    </div>
  )
}

/** Returns why bots cannot play a set-up, or null if they can or its mission is still loading. */
function describeInvalidSetup(mission: Mission | null, setup: BotSetup): string | null {
  if (!missionIds.includes(setup.missionId)) return texts.invalid.mission({ value: setup.missionId })
  const field = mission && findInvalidField(mission, setup)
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

interface RunProps extends ClusterProps {
  bots: BotsConnection
  status: BotRunStatus
}

function Run({ setup, onChange, renderTopBar, ...run }: BotClusterProps & RunProps) {
  const { bots, session, lobby, cluster, status } = run
  const { mission } = requireRound(session)
  const tools = useTool(run)
  const columnProps = { session, lobby, cluster, mission, ...tools }
  const isViewingNode = tools.tool?.kind === 'node-view'
  // While another mission loads, the lists stay those of the running one.
  const chosenMission = getMissionIfLoaded(setup.missionId)
  const fields = chosenMission === null ? { mission, setup: status.setup } : { mission: chosenMission, setup }
  const controls = (
    <>
      <RoundTime session={session} lobby={lobby} />
      {lobby.phase === 'round' && <SpeedMenu session={session} lobby={lobby} />}
      <Button kind="quiet" onClick={() => bots.start(setup)}>
        {texts.restart}
      </Button>
    </>
  )
  return (
    <div class="frame bots">
      {renderTopBar?.(controls)}
      <div class={isViewingNode ? 'frame-columns instructor-view is-node-view' : 'frame-columns instructor-view'}>
        <CentreColumn
          {...columnProps}
          headline={<BotSetupFields {...fields} onChange={onChange} />}
          botLabels={{ status: <RunStatus {...run} />, markOf: node => describeMarks(run, node) || null }}
        />
        {!isViewingNode && <SideColumn {...columnProps} Panel={SafetyPanel} />}
      </div>
      <BottomBar {...run} hasNextButton={renderTopBar !== undefined}>
        {renderTopBar === undefined && controls}
      </BottomBar>
      <div class="instructor-say">
        {session.notice.value !== null && <Notice kind="info">{session.notice.value}</Notice>}
      </div>
    </div>
  )
}

/** Says whether a node has a secret role, or is the only one with the misconception. */
function describeMarks({ cluster, status }: RunProps, node: NodeId): string {
  const role = cluster.secretRoles[node]
  return [role && texts.secretRole({ role }), node === status.soleBeliever && texts.believer].filter(Boolean).join(', ')
}

/** Offers the cluster to the projector, with its belief and its marks. */
function BotProjection({ classCode, ...run }: RunProps & { classCode: string | null }) {
  const { session, cluster, status } = run
  subscribeToClusters(session)
  const { id, protocol } = requireRound(session).mission
  const statement = protocol.misconceptions[status.setup.rules ?? '']?.statement
  const mission = topicHeading(id).name
  useProjectionSource({
    session,
    caption: {
      classCode,
      isClassRound: false,
      title:
        statement === undefined
          ? texts.caption.correct({ mission })
          : texts.caption.misconception({ mission, statement, believer: status.soleBeliever ?? 'all' }),
      notes: Object.fromEntries(cluster.nodes.map(node => [node, describeMarks(run, node)])),
    },
    onUnanswered: enterFullScreen,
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

/** Returns the sentence that says what the run is, or what to do next. */
function chooseHint({ session, cluster, status }: RunProps): string {
  const { hints } = texts
  const { protocol, scoring } = requireRound(session).mission
  const misconception = protocol.misconceptions[status.setup.rules ?? '']
  const metric = scoring.metrics[misconception?.missesObjective ?? '']
  const isViolated = cluster.observer.violations.length > 0
  if (misconception !== undefined && isViolated) return hints.cure
  if (status.repeatedCount > 0) return hints.repeating({ count: status.repeatedCount })
  if (
    status.setup.faults === 'none' &&
    cluster.hasLeaderRole &&
    cluster.leadersSinceMs === 0 &&
    cluster.leaders().length === 0
  )
    return hints.awaitLeader
  if (misconception === undefined) return hints.choose
  if (metric !== undefined) return hints.objective({ metric: metric.title })
  if (status.isViolationMissing) return hints.noViolation({ count: SEEDS_TRIED })
  return status.setup.faults === 'none' ? hints.inject : hints.watch
}

function BottomBar({
  hasNextButton,
  children,
  ...run
}: RunProps & { hasNextButton: boolean; children: ComponentChildren }) {
  const { bots, session, lobby } = run
  subscribeToClusters(session)
  const [isOpening, setIsOpening] = useState(false)
  async function endAndOpenReplay(): Promise<void> {
    if (isOpening) return
    setIsOpening(true)
    const error = await openReplay(await bots.end(), '')
    setIsOpening(false)
    if (error !== null) session.showNotice(texts[error])
  }
  const isOver = lobby.phase !== 'round'
  const replay: NavAction = {
    label: isOver ? texts.openReplay : texts.endAndReplay,
    run: () => void endAndOpenReplay(),
  }
  const action = isOver ? replay : pauseAction(run)
  return (
    <div class="frame-bottom">
      {!isOver && <Button onClick={replay.run}>{replay.label}</Button>}
      <p class="frame-prompt" role="status">
        {chooseHint(run)}
      </p>
      {children}
      {lobby.paused && (
        <Button icon="step" onClick={() => stepToNextEvent(session)}>
          {texts.nextEvent}
        </Button>
      )}
      {hasNextButton ? <NextButton action={action} /> : <Button onClick={action.run}>{action.label}</Button>}
    </div>
  )
}
