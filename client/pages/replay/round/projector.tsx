import { useLayoutEffect, useState } from 'preact/hooks'
import { describeFact } from '#shared/describe/facts.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { texts as all } from '#text/replay'
import { formatClock } from '#shared/i18n/format.ts'
import { replaceUrl } from '../../../link/page/history-entry.ts'

const texts = all.projector
/** The query parameter that enables projector mode. */
const PROJECTOR_PARAM = 'projector'

type KeyList = readonly (readonly [string | null, keyof typeof texts.does])[]
/** The shortcuts to list for each bottom panel. Null stands for a key label that is computed or translated. */
const SHORTCUTS = {
  facts: [
    [null, 'play'],
    ['< >', 'speed'],
    ['← →', 'step'],
    ['B', 'violation'],
    [', .', 'walk'],
    ['V', 'view'],
    ['W', 'whatIf'],
    [null, 'node'],
    ['/', 'search'],
    ['P', 'leave'],
  ],
  whatIf: [
    ['↑ ↓', 'choose'],
    ['O', 'open'],
    ['C', 'compose'],
    ['← →', 'step'],
    ['W', 'back'],
    ['P', 'leave'],
  ],
  beside: [
    [null, 'play'],
    ['< >', 'speed'],
    ['← →', 'step'],
    ['N', 'divergence'],
    ['Esc', 'back'],
    ['P', 'leave'],
  ],
} as const satisfies { [panel: string]: KeyList }

/**
 * Returns whether projector mode (light, large, keyboard only) is on, and a toggle. The mode is mirrored in the URL.
 */
export function useProjectorMode(): [boolean, () => void] {
  const [isProjector, setIsProjector] = useState(() => new URLSearchParams(location.search).has(PROJECTOR_PARAM))
  // Set the theme before painting, because canvases read their colours then.
  useLayoutEffect(() => {
    document.documentElement.dataset['theme'] = isProjector ? 'light' : 'dark'
    const url = new URL(location.href)
    if (isProjector) url.searchParams.set(PROJECTOR_PARAM, '')
    else url.searchParams.delete(PROJECTOR_PARAM)
    replaceUrl(url)
  }, [isProjector])
  return [isProjector, () => setIsProjector(current => !current)]
}

/** The projector's footer: the current fact, unless a panel already shows it, and the available shortcuts. */
export function ProjectorCaption({
  round,
  index,
  panel,
}: {
  round: ReplayRound
  index: FactNo
  panel: keyof typeof SHORTCUTS
}) {
  const fact = round.replayed.facts[index]
  const nodes = Math.min(9, round.replayed.recording.header.nodes.length)
  const keys: KeyList = SHORTCUTS[panel]
  return (
    <footer class="projector-caption">
      {panel === 'facts' && (
        <p>
          {fact === undefined ? (
            all.factsLeft
          ) : (
            <>
              <time class="mono">{formatClock(fact.atMs)}</time> {describeFact(fact, round.mission)}
            </>
          )}
        </p>
      )}
      <ul aria-label={texts.label}>
        {keys.map(([key, command]) => (
          <li key={command}>
            <kbd>{key ?? (command === 'play' ? texts.space : `1-${nodes}`)}</kbd> {texts.does[command]}
          </li>
        ))}
      </ul>
    </footer>
  )
}
