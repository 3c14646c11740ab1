import { useRef } from 'preact/hooks'
import { faultTitle } from '#shared/describe/faults.ts'
import { formatDuration } from '#shared/i18n/format.ts'
import { ALL_LINKS } from '#shared/faults/common.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon, SegmentedControl } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as all } from '#text/instructor-view'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts as lessonControlsTexts } from '#text/lesson-controls'
import { subscribeToClusters } from '../state/session.ts'
import type { ClusterProps, SessionProps } from '../state/session.ts'
import {
  DELAY_MS,
  delayOn,
  dropOn,
  nodeFault,
  PARTITION_MS,
  partitionOf,
  pickRunningNode,
  QUICK_FAULT_MS,
  startFault,
  targetsAllClusters,
  faults,
} from './fault-commands.ts'
import { upcomingSteps } from './plan-draft.ts'
import { describeCondition } from './timeline.tsx'
import { groupByFaultGroup, disallowedReason } from '../../../model/faults/form.ts'
import { useKeyboardFocus } from '../round/keyboard-focus.ts'
import { classTimeMs } from '../../../room/class-time.ts'

const texts = all.faults

const DROP_PERCENT = 30

/** The faults that take one click. In a mission without a leader, a random node takes the leader's place. */
const quickFaultsFor = (cluster: ObservedCluster) => [
  { ...partitionOf(['leaders-minority']), description: texts.quick.partition({ ms: PARTITION_MS }) },
  { ...dropOn(ALL_LINKS, DROP_PERCENT), description: texts.quick.drop({ percent: DROP_PERCENT }) },
  { ...delayOn(ALL_LINKS), description: texts.quick.delay({ ms: DELAY_MS }) },
  // Named by its letter, so that every cluster loses a node on this side of a partition, wherever its leader is.
  { ...nodeFault('crash', pickRunningNode(cluster)), description: texts.quick.crash({ ms: QUICK_FAULT_MS }) },
]

interface FaultBarProps extends ClusterProps {
  /** Whether More faults is open. */
  isExpanded: boolean
  onToggle: () => void
}

/** Offers Partition, Drop, Delay and Crash, chooses where faults apply, and announces the next planned one. */
export function FaultBar({ session, lobby, cluster, isExpanded, onToggle }: FaultBarProps) {
  subscribeToClusters(session)
  const hasChoice = lobby.clusters.length > 1
  return (
    <section class="fault-bar" aria-label={texts.head}>
      <div class="fault-bar-head">
        <h2 class="frame-label">{hasChoice ? texts.addTo : texts.add}</h2>
        {hasChoice && (
          <SegmentedControl
            label={texts.addTo}
            value={targetsAllClusters.value ? 'all' : 'selected'}
            onChange={value => (targetsAllClusters.value = value === 'all')}
            options={[
              { value: 'all', label: texts.allOf({ count: lobby.clusters.length }) },
              { value: 'selected', label: texts.only({ cluster: cluster.name }) },
            ]}
          />
        )}
        <NextPresetFault session={session} lobby={lobby} cluster={cluster} />
      </div>
      <div class="fault-bar-buttons">
        {quickFaultsFor(cluster).map(({ description, ...request }) => (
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
    </section>
  )
}

function NextPresetFault({ session, lobby, cluster }: ClusterProps) {
  subscribeToClusters(session)
  const next = upcomingSteps({ session, lobby, cluster }).find(({ step }) => step.do === 'fault')
  if (next?.step.do !== 'fault') return null
  const remainingMs = next.atMs - cluster.clock.at(classTimeMs())
  const { type, when } = next.step
  const timing =
    when !== undefined && remainingMs <= 0
      ? describeCondition(when)
      : texts.inTime({ clock: formatDuration(remainingMs / lobby.speed) })
  return <p class="next-fault">{texts.nextPreset({ fault: faultTitle(type).toLowerCase(), timing })}</p>
}

interface MoreFaultsProps extends SessionProps {
  mission: Mission
  onChoose: (type: string) => void
}

/** Offers the faults that suit the mission, and folds the others away. Choosing one opens its settings. */
export function MoreFaults({ session, lobby, mission, onChoose }: MoreFaultsProps) {
  const panel = useRef<HTMLElement>(null)
  useKeyboardFocus(panel, '.fault-key')
  const { suggested } = mission.faults
  const others = Object.values(faults).filter(({ type }) => !suggested.includes(type))
  const renderButton = (type: string) => {
    const refusal = faults[type] && disallowedReason(faults[type], mission)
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
        <span>{faultTitle(type)}</span>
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
      <ProjectorFaultsSwitch session={session} lobby={lobby} />
    </section>
  )
}

/** Sets whether the projector view draws the running faults, which no node could know. */
function ProjectorFaultsSwitch({ session, lobby: { projectorHidesFaults } }: SessionProps) {
  const toggle = (): void => void session.command({ kind: 'projector-faults', hidden: !projectorHidesFaults })
  return (
    <button type="button" class="frame-switch" role="switch" aria-checked={!projectorHidesFaults} onClick={toggle}>
      {lessonControlsTexts.projectorFaults}
      <i aria-hidden="true" />
    </button>
  )
}
