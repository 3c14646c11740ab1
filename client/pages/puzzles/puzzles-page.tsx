// `/puzzles` opens on the first puzzle that is not broken yet, or on the one in its address. The address follows every
// edit, so that it can be shared.

import { useSignal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'
import { useState } from 'preact/hooks'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { findPuzzle, puzzles } from '#shared/puzzles/registry.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { texts } from '#text/puzzles/page'
import { currentFragment } from '../../boot/query-copy.ts'
import { ContinueTo } from '../../components/course/continue.tsx'
import { ItemPage, ItemTitle } from '../../components/course/item-page.tsx'
import { Notice } from '../../components/notice.tsx'
import { PuzzlePlayer } from '../../components/puzzle/player.tsx'
import { replaceUrl } from '../../storage/history-entry.ts'
import { addProgress, loadProgress, loadPuzzleProgress } from '../../storage/progress.ts'
import { findNext } from '../../model/course/items.ts'
import { courseItems, endingOf } from '../../model/course/outline.ts'
import { formatAddress, parseAddress } from '../../model/puzzle/address.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'

const starsOf = ({ id }: Puzzle): number => loadPuzzleProgress(id).stars

/** Reads the address. `isDamaged` is set if it has a fragment that names no puzzle. */
function readAddress() {
  const { id, isFixed, codes } = parseAddress(currentFragment())
  const named = findPuzzle(id ?? '')
  const puzzle = named ?? puzzles.find(other => starsOf(other) === 0) ?? puzzles[0] ?? fail('there is no puzzle')
  return { puzzle, isDamaged: named === undefined && currentFragment() !== '', ...(named && { isFixed, codes }) }
}

/** Only this component reads `shown`, so that an edit does not render the puzzle twice. */
function Title({ shown }: { shown: ReadonlySignal<{ puzzle: Puzzle }> }) {
  const { puzzle } = shown.value
  return <ItemTitle title={puzzle.text.title} stars={starsOf(puzzle)} topicId={endingOf(puzzle).topicId} />
}

export function PuzzlesPage() {
  const [{ visit, puzzle: first, isDamaged, ...attack }, setStart] = useState(() => ({ ...readAddress(), visit: 0 }))
  // Each edit stores a new object, so that the title reads the stars again.
  const shown = useSignal({ puzzle: first })
  useWindowEvent('hashchange', () => setStart(start => ({ ...readAddress(), visit: start.visit + 1 })))

  const ending = endingOf(first)
  return (
    <ItemPage title={<Title shown={shown} />} topicId={ending.topicId}>
      {isDamaged && (
        <div role="alert">
          <Notice kind="info">{texts.unknownPuzzle}</Notice>
        </div>
      )}
      <PuzzlePlayer
        key={visit}
        puzzleId={first.id}
        {...attack}
        onShow={(puzzle, moves) => {
          replaceUrl(formatAddress(puzzle, moves))
          shown.value = { puzzle }
          if (moves.length > 0 && !puzzle.isFixed) addProgress({ lastPlayed: puzzle.id })
        }}
        onEnding={() => addProgress({ lastPlayed: ending.id })}
        next={<ContinueTo item={findNext(courseItems, loadProgress(), ending.id)} topicId={ending.topicId} autofocus />}
      />
    </ItemPage>
  )
}
