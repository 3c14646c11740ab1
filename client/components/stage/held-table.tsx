import type { Badge } from '#shared/sim/model/shown/screen.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { heldPlaces } from '../../model/cluster/held.ts'
import { texts } from '../../texts/cockpit.ts'
import './held-table.css'

/** So many columns of numbers leave most of the room to the stage. */
const NARROW_PLACES_MAX = 6

interface Props {
  /** Its id. */
  mission: string
  nodes: readonly NodeId[]
  /** By seat. */
  badges: readonly Badge[]
}

/** What all nodes truly hold, a row a node, beside the stage; nothing in a mission whose badges do not tell. */
export function HeldTable({ mission, nodes, badges }: Props) {
  if (badges.every(({ held }) => held === undefined)) return null
  const places = heldPlaces(badges)
  const isWordy = badges.some(({ held = [] }) => held.some(([, shown]) => typeof shown === 'string'))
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
                const [, shown, isFinal] = badges[seat]?.held?.find(([at]) => at === place) ?? []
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
