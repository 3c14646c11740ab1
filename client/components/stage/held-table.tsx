import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { heldPlaces } from '../../model/cluster/held.ts'
import { texts } from '../../texts/cockpit.ts'
import './held-table.css'

/** Most numeric columns that fit the narrow layout. */
const NARROW_PLACES_MAX = 6

interface Props {
  missionId: string
  nodes: readonly NodeId[]
  /** Indexed by seat. */
  badges: readonly Badge[]
}

/** Shows the data that each node really stores, one row per node. Renders nothing if the badges do not include it. */
export function HeldTable({ missionId: mission, nodes, badges }: Props) {
  if (badges.every(({ recentItems: held }) => held === undefined)) return null
  const places = heldPlaces(badges)
  const isWordy = badges.some(({ recentItems: held = [] }) => held.some(([, shown]) => typeof shown === 'string'))
  return (
    <figure
      class={isWordy ? 'held is-wordy' : places.length > NARROW_PLACES_MAX ? 'held is-wide' : 'held'}
      aria-label={texts.held.label}
    >
      <table>
        <thead>
          <tr>
            <td />
            {places.map(place => (
              <th scope="col" key={place}>
                {place}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {nodes.map((node, seat) => (
            <tr key={node}>
              <th scope="row">{node}</th>
              {places.map(place => {
                const [, shown, isFinal] = badges[seat]?.recentItems?.find(([at]) => at === place) ?? []
                return (
                  <td key={place} class={shown === undefined ? '' : isFinal ? 'is-held is-final' : 'is-held'}>
                    {shown}
                    {isFinal && <span class="sr-only">, {texts.held.final}</span>}
                  </td>
                )
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <figcaption>{texts.held.legends[mission]}</figcaption>
    </figure>
  )
}
