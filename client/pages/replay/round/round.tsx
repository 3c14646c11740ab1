import { useMemo, useState } from 'preact/hooks'
import { createCursor } from '#shared/recording/cursor.ts'
import { LampGlyph } from '../../../components/index.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { warnings } from '../../../model/replay/replay-words.ts'
import { Horizon } from '../panels/horizon.tsx'
import { Walk } from '../panels/walk.tsx'
import { Scrub } from '../scrub/scrub.tsx'
import { useAbout } from '../use-about.ts'
import { Compared } from '../what-if/compared.tsx'
import { Meanings } from '../../play/round/glossed.tsx'
import { Below } from './below.tsx'
import { Pictures, TruthSeen } from './pictures.tsx'
import { Sheets } from './sheets.tsx'
import type { SheetName } from './sheets.tsx'
import { RoundTop } from './top.tsx'
import { usePage } from './use-page.ts'
import { useSeen } from './use-seen.ts'
import { ProjectorCaption } from './wall.tsx'

/** The page of a replayed round. Everything on it derives from the round and one cursor. */
export function RoundPage({
  round,
  id,
  text,
  name,
  onFile,
}: {
  round: Round
  /** The recording's id on the server; null for a local file. */
  id: string | null
  text: string
  name: string
  onFile: (file: File) => void
}) {
  const page = usePage(round)
  const seen = useSeen(page)
  const about = useAbout(id)
  const [sheet, setSheet] = useState<SheetName | null>(null)
  // The panels get their own state cursor. The stage's runs ahead, and sharing it would force constant rewinds.
  const panelCursor = useMemo(() => createCursor(round.replayed), [round])
  const { cursor, branches, picked, view, isProjector } = page
  const { nowMs, index, seek, goTo } = cursor
  const { branch } = branches
  const warned = warnings(round.replayed)
  return (
    <div class={`replay ${branch === null && view === 'eyes' ? 'is-eyes' : ''} ${isProjector ? 'is-wall' : ''}`}>
      <RoundTop page={page} id={id} onSheet={setSheet} onFile={onFile} />
      <Scrub
        round={round}
        player={cursor.player}
        nowMs={nowMs}
        index={index}
        onSeek={seek}
        onToggle={cursor.toggle}
        onStep={cursor.step}
        onViolation={page.choose}
        moments={page.moments}
        partsMs={page.parts?.atMs ?? null}
        onMoments={() => setSheet('moments')}
      />
      {warned.length > 0 && (
        <div class="replay-warnings" role="alert">
          {warned.map(warning => (
            <p key={warning}>
              <LampGlyph state="broken" sizePx={18} />
              {warning}
            </p>
          ))}
        </div>
      )}
      <main class="replay-main">
        <Pictures page={page} seen={seen} />
        <Below page={page} states={panelCursor} name={name} />
        {isProjector && (
          <ProjectorCaption
            round={round}
            index={index}
            below={branch !== null ? 'beside' : view === 'eyes' ? 'facts' : page.below}
          />
        )}
      </main>
      <div class="replay-side">
        {branch === null && view !== 'stage' && <TruthSeen page={page} seen={seen} />}
        {branch !== null && branch.fork === null ? (
          <Compared
            round={round}
            branch={branch}
            onSeek={seek}
            onParting={page.toParting}
            onClose={() => branches.setBranch(null)}
          />
        ) : (
          <Walk
            round={round}
            chosen={page.walk}
            index={index}
            onChoose={page.choose}
            onFact={goTo}
            onTry={page.canFork ? page.tryRule : null}
          >
            {picked !== null && seen.news !== null && (
              <Horizon round={round} node={picked} news={seen.news} index={index} onPick={goTo} />
            )}
          </Walk>
        )}
      </div>
      <Meanings />
      <Sheets page={page} open={sheet} id={id} about={about} text={text} name={name} onClose={() => setSheet(null)} />
    </div>
  )
}
