import type { RefObject } from 'preact'
import { useState } from 'preact/hooks'
import { Icon, PacketGlyph } from '../../../components/index.ts'
import { NO_FILTER } from '../../../model/diagram/chart.ts'
import type { MessageFilter } from '../../../model/diagram/chart.ts'
import type { AxisKind } from '../../../model/diagram/axis.ts'
import type { MessageSpec, Mission } from '#shared/sim/model/mission.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import type { FactSearchState } from './use-search.ts'
import { readKey } from '../../../model/read-key.ts'

const texts = all.spaceTime

export interface DiagramToolbarProps {
  nodes: readonly NodeId[]
  mission: Mission
  filter: MessageFilter
  onFilter: (filter: MessageFilter) => void
  search: FactSearchState
  searchInput: RefObject<HTMLInputElement | null>
  onMatch: (direction: 1 | -1) => void
  axis: AxisKind
  onToggleAxis: () => void
  showsCones: boolean
  onToggleCones: () => void
  /** Whether the controls are collapsed behind one button. */
  isNarrow: boolean
  /** Whether the collapsed controls are open. The `/` key also opens them. */
  open: boolean
  onOpen: (open: boolean) => void
  /** Moves focus from the search field back to the diagram. */
  onLeave: () => void
}

const toggled = <T,>(set: ReadonlySet<T>, item: T): ReadonlySet<T> =>
  new Set(set.has(item) ? [...set].filter(other => other !== item) : [...set, item])

/** The diagram's filters, search field and display toggles. */
export function DiagramToolbar(props: DiagramToolbarProps) {
  const { isNarrow, open, filter } = props
  const activeCount = filter.nodes.size + filter.kinds.size + (props.search.query === '' ? 0 : 1)
  // On a projector the toolbar is visible only while it is in use.
  const usedClass = open || activeCount > 0 ? 'is-used' : ''
  // The controls keep their place in the tree at any width, so that resizing does not take the focus from them.
  return (
    <div class={`diagram-bar ${isNarrow ? 'is-narrow' : ''} ${usedClass}`}>
      {isNarrow && (
        <button type="button" class="diagram-key" aria-expanded={open} onClick={() => props.onOpen(!open)}>
          <Icon name="funnel" sizePx={16} />
          {texts.open}
          {activeCount > 0 && <b>{activeCount}</b>}
        </button>
      )}
      {(open || !isNarrow) && (
        <div class={isNarrow ? 'diagram-more' : 'diagram-controls'}>
          <ToolbarControls {...props} />
        </div>
      )}
    </div>
  )
}

function ToolbarControls({
  nodes,
  mission,
  filter,
  onFilter,
  search,
  searchInput,
  onMatch,
  axis,
  onToggleAxis,
  showsCones,
  onToggleCones,
  onLeave,
}: DiagramToolbarProps) {
  const [searchCount, setSearchCount] = useState(0)
  const kinds = Object.entries(mission.protocol.messages as { readonly [kind: string]: MessageSpec<never> })
  const handleKeyDown = (event: KeyboardEvent): void => {
    if (readKey(event) === 'Enter') {
      setSearchCount(searchCount + 1)
      onMatch(event.shiftKey ? -1 : 1)
    } else if (readKey(event) === 'Escape') {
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
            title={texts.only({ what: node })}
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
              title={texts.only({ what: spec.label })}
              onClick={() => onFilter({ ...filter, kinds: toggled(filter.kinds, kind) })}
            >
              <PacketGlyph family={spec.family} sizePx={11} />
              {spec.label}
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
          ref={searchInput}
          type="search"
          aria-label={texts.search}
          placeholder={texts.search}
          title={texts.searchKeys}
          value={search.query}
          onInput={event => search.setQuery(event.currentTarget.value)}
          onKeyDown={handleKeyDown}
        />
        <output class="mono" data-matches={search.isIndexing ? undefined : search.matches.length}>
          {search.query === '' ? '' : search.isIndexing ? '…' : texts.matches({ count: search.matches.length })}
        </output>
      </div>
      <button
        type="button"
        class="diagram-key"
        aria-pressed={axis === 'logical'}
        aria-keyshortcuts="t"
        title={texts.axisTitle}
        onClick={onToggleAxis}
      >
        {texts.logical}
      </button>
      <button
        type="button"
        class="diagram-key"
        aria-pressed={showsCones}
        aria-keyshortcuts="l"
        title={texts.lightsTitle}
        onClick={onToggleCones}
      >
        {texts.lights}
      </button>
    </>
  )
}
