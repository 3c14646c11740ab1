import type { RefObject } from 'preact'
import { useState } from 'preact/hooks'
import { Icon, PacketGlyph } from '../../../components/index.ts'
import { NO_FILTER } from '../../../model/diagram/chart.ts'
import type { Filter } from '../../../model/diagram/chart.ts'
import type { AxisKind } from '../../../model/diagram/axis.ts'
import type { MessageSpec, Mission } from '#shared/sim/model/scenario.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '../../../texts/replay.ts'
import type { Search } from './use-search.ts'

const texts = all.spaceTime

export interface BarProps {
  nodes: readonly NodeId[]
  mission: Mission
  filter: Filter
  onFilter: (filter: Filter) => void
  search: Search
  field: RefObject<HTMLInputElement | null>
  onMatch: (by: 1 | -1) => void
  axis: AxisKind
  onAxis: () => void
  lights: boolean
  onLights: () => void
  /** Whether the controls are collapsed behind one button. */
  narrow: boolean
  /** Whether the collapsed controls are open. The `/` key also opens them. */
  open: boolean
  onOpen: (open: boolean) => void
  /** Moves focus from the search field back to the diagram. */
  onLeave: () => void
}

const toggled = <T,>(set: ReadonlySet<T>, one: T): ReadonlySet<T> =>
  new Set(set.has(one) ? [...set].filter(other => other !== one) : [...set, one])

/** The diagram's filters, search field and display toggles. */
export function DiagramBar(props: BarProps) {
  const { narrow, open, filter } = props
  const on = filter.nodes.size + filter.kinds.size + (props.search.query === '' ? 0 : 1)
  // On a projector the toolbar is visible only while it is in use.
  const used = open || on > 0 ? 'is-used' : ''
  if (!narrow)
    return (
      <div class={`diagram-bar ${used}`}>
        <Parts {...props} />
      </div>
    )
  return (
    <div class={`diagram-bar is-narrow ${used}`}>
      <button type="button" class="diagram-key" aria-expanded={open} onClick={() => props.onOpen(!open)}>
        <Icon name="funnel" sizePx={16} />
        {texts.open}
        {on > 0 && <b>{on}</b>}
      </button>
      {open && (
        <div class="diagram-more">
          <Parts {...props} />
        </div>
      )}
    </div>
  )
}

function Parts({
  nodes,
  mission,
  filter,
  onFilter,
  search,
  field,
  onMatch,
  axis,
  onAxis,
  lights,
  onLights,
  onLeave,
}: BarProps) {
  const [searchCount, setSearchCount] = useState(0)
  const kinds = Object.entries(mission.messages as { readonly [kind: string]: MessageSpec<never> })
  const keys = (event: KeyboardEvent): void => {
    if (event.key === 'Enter') {
      setSearchCount(searchCount + 1)
      onMatch(event.shiftKey ? -1 : 1)
    } else if (event.key === 'Escape') {
      search.setQuery('')
      onLeave()
    } else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <>
      <div class="diagram-group" role="group" aria-label={texts.nodes}>
        {nodes.map(node => (
          <button
            type="button"
            key={node}
            class="diagram-node"
            aria-pressed={filter.nodes.has(node)}
            title={texts.only(node)}
            onClick={() => onFilter({ ...filter, nodes: toggled(filter.nodes, node) })}
          >
            {node}
          </button>
        ))}
      </div>
      {kinds.length > 1 && (
        <div class="diagram-group" role="group" aria-label={texts.kinds}>
          {kinds.map(([kind, spec]) => (
            <button
              type="button"
              key={kind}
              class="diagram-kind"
              aria-pressed={filter.kinds.has(kind)}
              aria-label={spec.name}
              title={texts.only(spec.name)}
              onClick={() => onFilter({ ...filter, kinds: toggled(filter.kinds, kind) })}
            >
              <PacketGlyph family={spec.family} letter={spec.letter} sizePx={15} />
            </button>
          ))}
        </div>
      )}
      {filter.nodes.size + filter.kinds.size > 0 && (
        <button
          type="button"
          class="diagram-key"
          aria-label={texts.everything}
          title={texts.everything}
          onClick={() => onFilter(NO_FILTER)}
        >
          <Icon name="cross" sizePx={13} />
        </button>
      )}
      <div class="diagram-search">
        <input
          ref={field}
          type="search"
          aria-label={texts.search}
          placeholder={texts.search}
          title={texts.searchKeys}
          value={search.query}
          onInput={event => search.setQuery(event.currentTarget.value)}
          onKeyDown={keys}
        />
        <output class="mono" data-matches={search.reading ? undefined : search.matches.length}>
          {search.query === '' ? '' : search.reading ? '…' : texts.matches(search.matches.length)}
        </output>
      </div>
      <button
        type="button"
        class="diagram-key"
        aria-pressed={axis === 'logical'}
        aria-keyshortcuts="t"
        title={texts.axisTitle}
        onClick={onAxis}
      >
        {texts.logical}
      </button>
      <button
        type="button"
        class="diagram-key"
        aria-pressed={lights}
        aria-keyshortcuts="l"
        title={texts.lightsTitle}
        onClick={onLights}
      >
        {texts.lights}
      </button>
    </>
  )
}
