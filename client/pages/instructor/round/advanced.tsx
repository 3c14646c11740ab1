import { useState } from 'preact/hooks'
import { firstViolationOf } from '#shared/analysis/root-cause.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Button, Icon, SegmentedControl } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { texts as frameTexts } from '#text/instructor-frame'
import { texts } from '#text/instructor-view'
import { ClassSection } from '../class/class-actions.tsx'
import { ActiveFaults, UndoFaultButton } from '../faults/active-faults.tsx'
import { FaultTimeline } from '../faults/timeline.tsx'
import { RunbookPanel } from '../lesson/runbook-panel.tsx'
import { SessionStrip, ShortenControls } from '../session/strip.tsx'
import { subscribeToFacts } from '../state/session.ts'
import type { SessionProps } from '../state/session.ts'
import { CauseItem } from './cause-item.tsx'
import { MetricsPanel } from './metrics-panel.tsx'
import { stepToNextEvent } from './time-controls.tsx'
import { witnessFactNumbers } from './witness.tsx'
import type { ClusterViolation } from './witness.tsx'

const SECTIONS = ['faults', 'metrics', 'invariants', 'lesson', 'class', 'shortcuts'] as const
type Section = (typeof SECTIONS)[number]
/** Maximum number of causes shown at once. The debrief lists more. */
const FEED_ITEMS_MAX = 8
const SHORTCUTS = [
  [frameTexts.space, 'next'],
  ['→', 'step'],
  ['1–6', 'select'],
  ['N, P', 'cycle'],
  ['C', 'partition'],
  ['M', 'intercept'],
  ['E', 'nodeView'],
  ['F', 'ask'],
  ['R', 'students'],
  ['K', 'bookmark'],
  ['+', 'extend'],
  ['Esc', 'close'],
] as const

interface RoundAdvancedProps extends SessionProps {
  mission: Mission
  cluster: ObservedCluster
  /** The node whose screen is shown, or null for the stage. */
  viewedNode: string | null
  onViewNode: (node: string | null) => void
  onReplay: (item: ClusterViolation) => void
}

/** The contents of the Advanced drawer during a round: a row of tools, and one section at a time. */
export function RoundAdvanced(props: RoundAdvancedProps) {
  const { session, lobby, cluster, viewedNode, onViewNode } = props
  const [section, setSection] = useState<Section>('faults')
  return (
    <>
      <div class="advanced-tools">
        <SegmentedControl
          label={texts.advanced.label}
          value={section}
          onChange={setSection}
          options={SECTIONS.map(value => ({ value, label: texts.advanced.sections[value] }))}
        />
        <UndoFaultButton session={session} />
        <Button
          icon="step"
          disabledReason={lobby.paused ? null : texts.bar.stepRefused}
          onClick={() => stepToNextEvent(session)}
        >
          {texts.bar.step}
        </Button>
        <label class="see-as">
          <Icon name="eye" />
          <span class="sr-only">{texts.eyes.button}</span>
          <select value={viewedNode ?? ''} onChange={event => onViewNode(event.currentTarget.value || null)}>
            <option value="">{viewedNode === null ? texts.eyes.button : texts.eyes.back}</option>
            {cluster.nodes.map(node => (
              <option key={node} value={node}>
                {texts.eyes.as({ node })}
              </option>
            ))}
          </select>
        </label>
      </div>
      <div
        class={`advanced-section advanced-${section}`}
        role="group"
        aria-label={texts.advanced.sections[section]}
        tabIndex={0}
      >
        <SectionContent section={section} {...props} />
      </div>
    </>
  )
}

function SectionContent({ section, ...props }: RoundAdvancedProps & { section: Section }) {
  const { session, lobby, cluster } = props
  const running = session.runningPlan.value
  switch (section) {
    case 'faults':
      return (
        <>
          <ActiveFaults session={session} />
          <FaultTimeline session={session} lobby={lobby} cluster={cluster} />
        </>
      )
    case 'metrics':
      return <MetricsPanel session={session} cluster={cluster} />
    case 'invariants':
      return (
        <>
          <ViolationFeed {...props} />
          <InvariantStatements mission={props.mission} />
        </>
      )
    case 'lesson':
      return (
        <>
          <RunbookPanel session={session} lobby={lobby} cluster={cluster} />
          <div>
            <SessionStrip session={session} lobby={lobby} />
            {running !== null && <ShortenControls session={session} lobby={lobby} running={running} />}
          </div>
        </>
      )
    case 'class':
      return <ClassSection session={session} lobby={lobby} />
    case 'shortcuts':
      return <ShortcutList />
  }
}

/** Lists the root causes of all clusters, the earliest first, each with its violations and their witnesses. */
function ViolationFeed({ session, mission, onReplay }: RoundAdvancedProps) {
  subscribeToFacts(session)
  const feed = session.classView.value?.feed(FEED_ITEMS_MAX) ?? []
  return (
    <div class="feed">
      <h2 class="frame-label">{texts.checker.feed}</h2>
      {feed.length === 0 && <p class="quiet">{texts.checker.empty}</p>}
      {feed.map(item => (
        <CauseItem
          key={`${item.cluster} ${firstViolationOf(item.cause).n}`}
          item={item}
          mission={mission}
          renderLink={violation => {
            const factCount = witnessFactNumbers(violation).length
            return (
              factCount > 0 && (
                <button type="button" class="link" onClick={() => onReplay({ cluster: item.cluster, violation })}>
                  {texts.checker.witness({ count: factCount })}
                </button>
              )
            )
          }}
        />
      ))}
    </div>
  )
}

function InvariantStatements({ mission }: { mission: Mission }) {
  return (
    <dl class="invariant-statements">
      {Object.entries(mission.scoring.invariants).map(([id, { name, statement }]) => (
        <div key={id}>
          <dt>{name}</dt>
          <dd>{statement}</dd>
        </div>
      ))}
    </dl>
  )
}

function ShortcutList() {
  return (
    <dl class="shortcut-list">
      {SHORTCUTS.map(([key, action]) => (
        <div key={key}>
          <dt>
            <kbd>{key}</kbd>
          </dt>
          <dd>{texts.advanced.shortcuts[action]}</dd>
        </div>
      ))}
    </dl>
  )
}
