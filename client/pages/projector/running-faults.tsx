import { nodeCountOf, nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ProjectorCluster } from '#shared/wire/messages.ts'
import { texts } from '#text/projector'
import { faultIcon } from '../../components/fault-icons.ts'
import { Icon } from '../../components/icon.tsx'
import { groupByFaults, locateFault } from './fault-groups.ts'
import type { FaultGroup, FaultyCluster } from './fault-groups.ts'
import { FaultPicture } from './fault-picture.tsx'
import { ServedShares } from './served-shares.tsx'
import './running-faults.css'

const t = texts.faults
const CAPTION_NAMES_MAX = 3
const LABELS_MAX = 4

function GroupFigure({ group, total }: { group: FaultGroup; total: number }) {
  const { names, faults, areNodesNamed } = group
  const typeByLabel = new Map(
    faults.map(({ type, label, labelWithoutNodes = label }) => [areNodesNamed ? label : labelWithoutNodes, type]),
  )
  const count = names.length
  return (
    <figure>
      <figcaption>
        <b>
          {count === total
            ? t.inAll({ total })
            : count <= CAPTION_NAMES_MAX
              ? t.inNamed({ names })
              : t.inSome({ count, total })}
        </b>{' '}
        {!areNodesNamed && <span>{t.nodesDiffer}</span>}
      </figcaption>
      <FaultPicture {...group} />
      <ul>
        {[...typeByLabel].slice(-LABELS_MAX).map(([label, type]) => (
          <li key={label}>
            <Icon name={faultIcon(type)} /> {label}
          </li>
        ))}
        {typeByLabel.size > LABELS_MAX && <li>{t.more({ count: typeByLabel.size - LABELS_MAX })}</li>}
      </ul>
    </figure>
  )
}

/** Shows the running faults on pictures that each say for which clusters they hold, beside the clients served. */
export function RunningFaults({ mission, clusters }: { mission: Mission; clusters: readonly ProjectorCluster[] }) {
  const located = clusters.map(({ name, seats, faults = [] }): FaultyCluster => {
    const ids = nodeIds(nodeCountOf(mission, seats.length))
    return { name, ids, faults: faults.map(fault => locateFault(fault, ids)) }
  })
  const groups = groupByFaults(located)
  const undrawn = located.filter(
    ({ name, faults }) => faults.length > 0 && !groups.some(({ names }) => names.includes(name)),
  )
  // Where the pictures leave open which nodes a cluster's faults are on, its own row says so.
  const isPlain =
    undrawn.length === 0 &&
    groups.every(
      ({ areNodesNamed, names }) =>
        areNodesNamed && (names.length === clusters.length || names.length <= CAPTION_NAMES_MAX),
    )
  const notes = located.map(({ faults }) =>
    faults.flatMap(({ label, labelWithoutNodes }) => (labelWithoutNodes === undefined ? [] : label)).join(', '),
  )
  return (
    <div class="projector-faults">
      <ServedShares clusters={clusters} notes={isPlain ? [] : notes} columnsMax={1} />
      <section aria-label={t.title} style={{ '--pictures': Math.max(1, groups.length) }}>
        {groups.length === 0 && <h2>{t.none}</h2>}
        {groups.map((group, index) => (
          <GroupFigure key={index} group={group} total={clusters.length} />
        ))}
        {undrawn.length > 0 && <p>{t.undrawn({ count: undrawn.length })}</p>}
      </section>
    </div>
  )
}
