import { useState } from 'preact/hooks'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { parseOccasion } from '#shared/wire/work.ts'
import { Notice } from '../../../components/index.ts'
import { markPiece } from '../../../link/api/work.ts'
import { Outbox, pieceKey } from '../../../model/marks/outbox.ts'
import type { Post } from '../../../model/marks/outbox.ts'
import { pilesOf, waits } from '../../../model/marks/piles.ts'
import type { Pile } from '../../../model/marks/piles.ts'
import { language } from '../../../texts/language.ts'
import { texts as all } from '../../../texts/marks.ts'
import { pieceInAddress } from '../piece-address.ts'
import type { TabProps } from '../tab.ts'
import { Marking } from './marking.tsx'
import './sheets-tab.css'

const texts = all.sheets
const dayOf = new Intl.DateTimeFormat(language, { day: 'numeric', month: 'short' })

/** Module-level, so that grades continue to be sent while another tab is open. */
const outbox = new Outbox()
addEventListener('beforeunload', event => {
  if (outbox.onTheirWay.value.size > 0) event.preventDefault()
})

function formatPileLabel({ item, sheet, pieces }: Pile): string {
  const occasion = parseOccasion(item.occasion)
  const when =
    occasion === null ? item.occasion : 'round' in occasion ? texts.afterRound(occasion.round) : texts.homework
  return [
    sheetTitle(sheet, language),
    `${when}, ${dayOf.format(pieces[0]?.submission.firstAtMs)}`,
    texts.toMark(pieces.filter(waits).length),
  ].join(' · ')
}

/** The worksheets tab, where submissions are read and graded one worksheet at a time. */
export function SheetsTab({ access, work, refresh }: TabProps) {
  const piles = pilesOf(work.pieces.map(outbox.withMark))
  const [chosen, choose] = useState(() => piles.find(({ pieces }) => pieceInAddress(pieces))?.key ?? null)
  const pile =
    piles.find(({ key }) => key === chosen) ?? piles.findLast(({ pieces }) => pieces.some(waits)) ?? piles.at(-1)
  if (pile === undefined)
    return (
      <div class="marks-plain">
        <h2>{texts.none.title}</h2>
        <p>{texts.none.description}</p>
      </div>
    )
  // Pin the selection, so that it does not change when the last submission is graded or a new worksheet appears.
  if (pile.key !== chosen) choose(pile.key)
  const post: Post = { send: (piece, wanted) => markPiece(access, piece, wanted), refresh }
  const nameOf = (student: string): string => work.students.find(({ id }) => id === student)?.name ?? ''
  const underWay = outbox.onTheirWay.value.size
  return (
    <div class="marking">
      <div class="marking-head">
        <select aria-label={texts.which} value={pile.key} onChange={event => choose(event.currentTarget.value)}>
          {piles.map(one => (
            <option key={one.key} value={one.key}>
              {formatPileLabel(one)}
            </option>
          ))}
        </select>
        <span class="quiet">{underWay === 0 ? texts.allSaved : texts.saving(underWay)}</span>
        {outbox.unkept.value.map(({ piece, reason }) => (
          <div key={pieceKey(piece)} role="alert" class="marking-unkept">
            <Notice kind="error">
              {texts.unkept(nameOf(piece.student))} {reason ?? texts.again}
            </Notice>
          </div>
        ))}
      </div>
      <Marking
        key={pile.key}
        access={access}
        pile={pile}
        students={work.students}
        give={(piece, wanted) => void outbox.give(post, piece, wanted)}
      />
    </div>
  )
}
