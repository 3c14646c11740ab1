import { useRef } from 'preact/hooks'
import { findRepeated, isPlannedAdversary } from '#shared/chaos/manual-faults.ts'
import { faultLabel, faultTitle } from '#shared/describe/faults.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { intParam, toNodeList } from '#shared/faults/common.ts'
import { faults as faultDefinitions } from '#shared/faults/index.ts'
import { buttonFaults, suggestedPresets } from '#shared/faults/suggested.ts'
import type { SuggestedFault } from '#shared/faults/suggested.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Button, Icon, SelectField } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import type { Mission } from '#shared/sim/model/mission.ts'
import { requireRound, subscribeToClusters } from '../state/session.ts'
import type { ClusterProps, InstructorSession } from '../state/session.ts'
import {
  NETWORK_DURATIONS_MS,
  networkDurationMs,
  healAll,
  pickRunningNode,
  resolveParams,
  runningFaultsOf,
  runningFaultsOfTarget,
  startFault,
  targetsAllClusters,
  faults,
} from './fault-commands.ts'
import type { FaultRequest } from './fault-commands.ts'
import { comingFaultsOf } from './coming-faults.tsx'
import { isPartition } from '#shared/chaos/plan-runner.ts'
import { describeCondition } from '#shared/describe/plan-steps.ts'
import { groupByFaultGroup, disallowedReason, formatFaultDuration } from '../../../model/faults/form.ts'
import { useKeyboardFocus } from '../round/keyboard-focus.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.faults

/** Says what a press does to the same fault if it is already running in the cluster. Returns null if it is not. */
function describeRepeat(cluster: ObservedCluster, { type, params, durationMs }: FaultRequest): string | null {
  const fault = faults[type]
  const resolved = fault === undefined ? params : resolveParams(cluster, fault, params)
  const running = findRepeated(runningFaultsOf(cluster), { type, params }, { type, params: resolved }, cluster.nodes)
  if (running === undefined) return null
  if (running.endsAtMs === null) return texts.quick.held
  return durationMs === null ? texts.quick.hold : texts.quick.extend({ ms: durationMs })
}

interface QuickFault {
  request: FaultRequest
  description: string
}

function networkButton(cluster: ObservedCluster, { type, params }: SuggestedFault): QuickFault {
  const request = { type, params, durationMs: networkDurationMs.value }
  const hints: { readonly [type: string]: string } = {
    loss: texts.quick.drop({ percent: intParam(params, 'share') }),
    latency: texts.quick.delay({ ms: intParam(params, 'extraMs') }),
  }
  return { request, description: describeRepeat(cluster, request) ?? hints[type] ?? texts.quick.partition }
}

/** Crashes the nodes that the mission aims at, such as the bank. While they are down, it takes one that still runs. */
function crashButton(cluster: ObservedCluster, { type, params, durationMs }: SuggestedFault): QuickFault {
  const [aim = ''] = toNodeList(params['nodes'])
  const aimed = toNodeList(resolveParams(cluster, faultDefinitions.crash, params)['nodes'])
  const isAimed = aim !== 'leader' && aimed.every(node => cluster.observer.isRunning(node))
  // Named by its letter, so that every cluster loses a node on this side of a partition, wherever its leader is.
  const node = pickRunningNode(cluster)
  const fallback = cluster.leaders().includes(node) ? 'leader' : 'node'
  return {
    request: { type, params: isAimed ? params : { nodes: [node] }, durationMs },
    description: texts.quick.crash({ ms: durationMs, target: isAimed ? aim.replace('bot-only', 'masters') : fallback }),
  }
}

/** Returns the faults that take one click. In a mission without a leader, a random node takes the leader's place. */
export const quickFaultsFor = (session: InstructorSession, cluster: ObservedCluster): QuickFault[] =>
  buttonFaults(requireRound(session).mission).map(fault =>
    fault.type === 'crash' ? crashButton(cluster, fault) : networkButton(cluster, fault),
  )

interface FaultBarProps extends ClusterProps {
  /** Whether More faults is open. */
  isExpanded: boolean
  onToggle: () => void
}

/**
 * Offers Partition, Drop, Delay, Crash and Heal all, chooses where faults apply and how long those of the network last,
 * and announces the next planned one.
 */
export function FaultBar({ session, lobby, cluster, isExpanded, onToggle }: FaultBarProps) {
  subscribeToClusters(session)
  const count = lobby.clusters.length
  return (
    <section class="fault-bar" aria-label={texts.head} inert={lobby.phase !== 'round'}>
      <div class="fault-bar-head">
        {count > 1 && (
          <SelectField
            label={texts.addTo}
            value={targetsAllClusters.value ? 'all' : 'selected'}
            options={['all', 'selected']}
            nameOf={value => (value === 'all' ? texts.allOf({ count }) : texts.only({ cluster: cluster.name }))}
            onChange={value => (targetsAllClusters.value = value === 'all')}
          />
        )}
        <SelectField
          label={texts.networkLasts}
          value={networkDurationMs.value}
          options={NETWORK_DURATIONS_MS}
          nameOf={formatFaultDuration}
          onChange={ms => (networkDurationMs.value = ms)}
        />
        <NextPresetFault session={session} lobby={lobby} cluster={cluster} />
      </div>
      <div class="fault-bar-buttons">
        {quickFaultsFor(session, cluster).map(({ description, request }) => (
          <button
            type="button"
            key={request.type}
            class="quick-fault"
            onClick={() => void startFault(session, cluster, request)}
          >
            <Icon name={faultIcon(request.type)} sizePx={22} />
            <b>{faultTitle(request.type)}</b> <small>{description}</small>
          </button>
        ))}
        <div class="fault-bar-side">
          <HealAllButton session={session} cluster={cluster} />
          <button
            type="button"
            class="button button-quiet more-faults-toggle"
            aria-expanded={isExpanded}
            onClick={onToggle}
          >
            <span>{texts.more}</span>
            <Icon name="down" sizePx={14} />
          </button>
        </div>
      </div>
    </section>
  )
}

export function HealAllButton({
  session,
  cluster,
  kind = 'plain',
}: Omit<ClusterProps, 'lobby'> & { kind?: 'plain' | 'quiet' }) {
  subscribeToClusters(session)
  const running = runningFaultsOfTarget(session, cluster)
  const idleReason = running.length === 0 ? texts.nothingToHeal : texts.onlyAdversary
  return (
    <Button
      kind={kind}
      disabledReason={running.every(isPlannedAdversary) ? idleReason : null}
      onClick={() => void healAll(session, cluster)}
    >
      {texts.healAll}
    </Button>
  )
}

function NextPresetFault({ session, lobby, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const [next] = comingFaultsOf({ lobby, cluster })
  if (next === undefined) return null
  const remainingMs = next.atMs - cluster.clock.at(classTimeMs())
  const { when } = next.step
  const awaitsPartition =
    isPartition(next.step) &&
    runningFaultsOf(cluster).some(other => isPartition(other) && (other.endsAtMs ?? Infinity) > next.atMs)
  const whenDue =
    when === undefined ? texts.shortly : describeCondition(when, next.steps, requireRound(session).mission)
  const countdown = remainingMs > 0 ? texts.inTime({ clock: formatDuration(remainingMs) }) : whenDue
  const timing = awaitsPartition ? texts.afterThisOne : countdown
  return <p class="next-fault">{texts.nextPreset({ fault: faultLabel(next.step).toLowerCase(), timing })}</p>
}

interface MoreFaultsProps {
  mission: Mission
  onChoose: (type: string) => void
}

/** Offers the faults that suit the mission, and folds the others away. Choosing one opens its settings. */
export function MoreFaults({ mission, onChoose }: MoreFaultsProps) {
  const panel = useRef<HTMLElement>(null)
  useKeyboardFocus(panel, '.fault-key')
  const suggested = [...new Set(suggestedPresets(mission).map(({ type }) => type))]
  const others = Object.values(faults).filter(({ type }) => !suggested.includes(type))
  const renderButton = (type: string) => {
    const fault = faults[type]
    const refusal = fault && disallowedReason(fault, mission)
    return (
      <button
        type="button"
        key={type}
        class={refusal ? 'fault-key is-refused' : 'fault-key'}
        data-fault={type}
        title={refusal ?? undefined}
        onClick={() => onChoose(type)}
      >
        <Icon name={faultIcon(type)} sizePx={16} />
        <span>
          {faultTitle(type)}
          {fault?.canLastUntilHealed === false && <small> {texts.atMost({ ms: fault.durationMsMax })}</small>}
        </span>
      </button>
    )
  }
  return (
    <section class="stage-cover more-faults" aria-label={texts.more} ref={panel}>
      <h2 class="frame-label">{texts.suggested}</h2>
      <div class="fault-choices">{suggested.map(renderButton)}</div>
      <details>
        <summary>{texts.others}</summary>
        <div class="fault-groups">
          {groupByFaultGroup(others).map(({ title, types }) => (
            <div key={title} role="group" aria-label={title}>
              <h3 class="frame-label">{title}</h3>
              <div>{types.map(renderButton)}</div>
            </div>
          ))}
        </div>
      </details>
    </section>
  )
}
