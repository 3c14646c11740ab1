import type { ComponentChildren } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { missionsOfSheet, SHEET_IDS, sheetTitle } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import { createSheetWork, isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import { exercisePath } from '#shared/wire/homework.ts'
import { parseOccasion } from '#shared/wire/work.ts'
import type { Occasion } from '#shared/wire/work.ts'
import { Button } from '../../components/controls.tsx'
import { describeSubmission } from '../../components/sheets/desk/hand-in.tsx'
import { OwnMark } from '../../components/sheets/desk/notes.tsx'
import { missionName, PrintedSheet } from '../../components/sheets/desk/printed-sheet.tsx'
import { pathTo } from '../../link/page/paths.ts'
import { sheetPath } from '../../link/page/sheet-address.ts'
import type { SheetAddress } from '../../link/page/sheet-address.ts'
import { draftSlot } from '../../link/storage/drafts.ts'
import { getSheetText } from '../../localized/sheets.ts'
import { draftIn } from '../../model/sheets/draft.ts'
import { piecesOf } from '../../model/sheets/occasion.ts'
import { language } from '../../texts/language.ts'
import { texts } from '../../texts/sheet.ts'
import { Frame } from './frame.tsx'
import type { Sitter } from './open.ts'

const t = texts.list

/** Homework sheets are edited on the homework page. */
const pathOf = (code: string, sheet: SheetId, occasion: Occasion): string =>
  'round' in occasion ? sheetPath({ code, sheet, occasion }) : pathTo(exercisePath(code, { id: occasion.homework }))

/** Shows the user's progress on a sheet. In a class, there is one line for each occasion. */
function Progress({ sheet, sitter }: { sheet: SheetId; sitter: Sitter }) {
  if (sitter.is === 'alone') {
    const draft = draftIn(draftSlot('', sheet).read(), sheet)
    return <p class="quiet">{draft === null || isBlank(draft.work) ? t.notBegun : t.begun}</p>
  }
  const pieces = piecesOf(sitter.own, sheet)
  if (pieces.length === 0) return <p class="quiet">{t.notBegun}</p>
  return (
    <>
      {pieces.map(head => {
        const occasion = parseOccasion(head.item.occasion)
        return (
          occasion !== null && (
            <div key={head.item.occasion}>
              <a href={pathOf(sitter.access.code, sheet, occasion) + location.hash}>
                {'round' in occasion ? t.afterRound(occasion.round) : t.homework}
              </a>{' '}
              {head.handed === null ? t.begun : describeSubmission(head)}
              <OwnMark head={head} />
            </div>
          )
        )
      })}
    </>
  )
}

function filledBy(sheet: SheetId): string {
  const missions = missionsOfSheet(sheet)
  return missions === 'any' ? t.anyRound : t.filledBy(missions.map(missionName).join(` ${t.or} `))
}

/** Lists all worksheets with the user's progress. Printing it produces the blank sheets. */
export function SheetList({
  sitter,
  address: { code, isHanded = false },
  children,
}: {
  sitter: Sitter
  address: SheetAddress
  children: ComponentChildren
}) {
  const [printing, setPrinting] = useState<{ sheets: readonly SheetId[] } | null>(null)
  useEffect(() => {
    if (printing !== null) print()
  }, [printing])
  return (
    <>
      <Frame
        left={sitter.is === 'student' && <span class="sheet-aside">{sitter.own.title}</span>}
        right={
          <>
            {sitter.is === 'student' && <bdi class="sheet-aside">{sitter.own.student.name}</bdi>}
            <Button onClick={() => setPrinting({ sheets: SHEET_IDS })}>{t.printAll}</Button>
          </>
        }
      >
        <div class="sheet-list">
          <h1>{texts.sheets}</h1>
          <p class="quiet">{t.lead}</p>
          {children}
          <ul>
            {SHEET_IDS.map(sheet => (
              <li key={sheet}>
                <div>
                  <h2>
                    <a href={sheetPath({ code, sheet, isHanded }) + location.hash}>{sheetTitle(sheet, language)}</a>
                  </h2>
                  <p>{getSheetText(sheet).task}</p>
                  <small>{filledBy(sheet)}</small>
                </div>
                <div>
                  <Progress sheet={sheet} sitter={sitter} />
                </div>
                <Button
                  label={t.printBlankOf(sheetTitle(sheet, language))}
                  onClick={() => setPrinting({ sheets: [sheet] })}
                >
                  {t.printBlank}
                </Button>
              </li>
            ))}
          </ul>
        </div>
      </Frame>
      {(printing?.sheets ?? SHEET_IDS).map(sheet => (
        <PrintedSheet key={sheet} work={createSheetWork(sheet)} />
      ))}
    </>
  )
}
