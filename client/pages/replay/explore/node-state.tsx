import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import type { ClusterState } from '#shared/recording/cursor.ts'
import type { Level, NodeId, Self, SimMs } from '#shared/sim/model/types.ts'
import type { PeerView } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { Emphasis } from '../../../components/emphasis.tsx'
import { Icon } from '../../../components/index.ts'
import { formatOffset } from '../../../model/cluster/format-metric.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts } from '#text/replay'
import { texts as common } from '#text/common'
import { formatClock } from '#shared/i18n/format.ts'

/** Shows what the selected node knew at the cursor. */
export function NodeStatePanel({
  round,
  node,
  state,
  nowMs,
}: {
  round: ReplayRound
  node: NodeId
  state: ClusterState
  nowMs: SimMs
}) {
  const seat = round.replayed.recording.header.nodes.indexOf(node)
  const self = state.selves[seat]
  if (self === undefined) return <p class="node-state quiet">{texts.noState}</p>
  return (
    <section class="node-state" aria-label={texts.node.knew({ node: self.id })}>
      <h2>{texts.node.knew({ node: self.id })}</h2>
      <p class="quiet">
        {state.students[seat] === true ? texts.node.student : texts.node.bot}; {texts.node.clock}{' '}
        <time class="mono">{formatClock(self.clockMs)}</time>, {formatOffset(round.observer.offsetMs(self.id, nowMs))}
      </p>
      {state.up[seat] === true ? (
        <LiveState mission={round.mission} level={round.replayed.recording.header.settings.level} self={self} />
      ) : (
        <DiskState self={self} />
      )}
    </section>
  )
}

/** Offers a crashed node's disk as JSON. The mission's state panel needs the memory, which is gone. */
function DiskState({ self }: { self: Self }) {
  return (
    <>
      <p>{texts.crashed}</p>
      <details>
        <summary>{texts.node.disk}</summary>
        <pre class="mono" tabIndex={0}>
          {JSON.stringify(self.disk, null, 2)}
        </pre>
      </details>
    </>
  )
}

function LiveState({ mission, level, self }: { mission: Mission; level: Level; self: Self }) {
  const view = mission.view.student(self)
  const [situation] = situationsOf(mission, level, self)
  const unreadCount = self.inbox.filter(message => !message.handled).length
  return (
    <>
      <dl>
        {view.statePanel.map(item => (
          <div key={item.label}>
            <dt>
              {item.where !== null && (
                <Icon name={item.where} sizePx={13} label={item.where === 'disk' ? common.onDisk : common.inMemory} />
              )}
              {item.label}
            </dt>
            <dd>
              <b>{item.value}</b> {item.note}
            </dd>
          </div>
        ))}
        <div>
          <dt>{texts.node.unread}</dt>
          <dd>
            <b>{unreadCount}</b>
          </dd>
        </div>
        <div>
          <dt>{texts.node.clients}</dt>
          <dd>
            <b>{self.requests.length}</b>
          </dd>
        </div>
      </dl>
      <ul aria-label={texts.node.believed({ node: self.id })}>
        {Object.entries(view.peers).map(([peer, belief]) => (
          <li key={peer}>
            <b>{peer}</b> {describeBelief(belief, self.clockMs)}
          </li>
        ))}
      </ul>
      {situation !== undefined && (
        <p>
          <Emphasis text={situation.facts} />
        </p>
      )}
    </>
  )
}

/** Returns e.g. `leads term 2, heard 1.1 s ago`. */
function describeBelief(belief: PeerView, clockMs: number): string {
  if (belief.lastHeardAtMs === null) return texts.neverHeard
  const lastHeardText = texts.node.lastHeard({ ms: clockMs - belief.lastHeardAtMs })
  return [belief.belief === 'suspected' ? texts.node.suspected : null, belief.note, lastHeardText]
    .filter(part => part !== null)
    .join(', ')
}
