import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import { encodePlan } from '#shared/chaos/plan.ts'
import { mayDownload } from '#shared/wire/recording-info.ts'
import type { RecordingInfo } from '#shared/wire/recording-info.ts'
import type { RecordingShare } from '#shared/wire/share.ts'
import { Button, CopyableLink, Dialog, SegmentedField } from '../../components/index.ts'
import { gzip } from '../../storage/gzip.ts'
import { startPollingOrigins, getServerUrl } from '../../api/origins.ts'
import { saveFile } from '../../storage/save-file.ts'
import { listShares, createShare, revokeShare } from '../../api/shares.ts'
import { language } from '#language'
import { texts as all } from '#text/replay'
import { texts as addressTexts } from '#text/replay-address'
import { withQueryCopy } from '../../boot/query-copy.ts'
import { parseLocalQuery } from '../../navigation/local-address.ts'
import { isRecordingStored } from '../../storage/stored-recordings.ts'
import { exportFormats } from '#shared/export/index.ts'
import type { ExportFormatName } from '#shared/export/index.ts'
import { AddressNotice } from '../../components/class/address-notice.tsx'
import type { ReplayRound } from '../../model/replay/replay.ts'
import { faultsOfRound } from './round-faults.ts'
import './dialogs/dialogs.css'

const texts = all.links
const saveTexts = all.save

const EXPIRY_DAYS = [1, 7, 30] as const
const DISCLOSURES = ['without', 'withNames', 'withScores'] as const
const dateFormat = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' })
const disclosureOf = ({ names, scores }: RecordingShare): (typeof DISCLOSURES)[number] =>
  scores ? 'withScores' : names ? 'withNames' : 'without'
const describeShare = (share: RecordingShare): string =>
  texts.until({ shows: texts[disclosureOf(share)], end: dateFormat.format(share.untilMs) })

interface ShareRoundDialogProps {
  /** The file of an earlier round lacks the stored facts, without which it may not open. */
  isEarlierRound?: boolean
  /** The recording's id; null unless it is a class's round on the server. */
  id: string | null
  /** The server's information about the recording, or null. */
  info: RecordingInfo | null
  /** The fragment of a link, which names the current moment. */
  fragment: string
  /** The recording's text. `name` is its file name. */
  text: string
  name: string
  onClose: () => void
}

/** Shares a round as a file and by a link. Only instructors can link to a class's round. */
export function ShareRoundDialog({ isEarlierRound, id, info, fragment, text, name, onClose }: ShareRoundDialogProps) {
  const stem = name.replace(/\.(jsonl|json|txt)$/, '')
  const save = async (): Promise<void> => saveFile(`${stem}.jsonl.gz`, [await gzip(text)], 'application/gzip')
  return (
    <Dialog name="share-round" title={texts.title} onClose={onClose}>
      <section class="share-part">
        <h3>{texts.link}</h3>
        {id === null ? (
          <PageLink fragment={fragment} />
        ) : info?.viewer === 'instructor' ? (
          <Links id={id} fragment={fragment} />
        ) : (
          <p class="quiet">{texts.only}</p>
        )}
      </section>
      <section class="share-part">
        <h3>{texts.file}</h3>
        <Button
          icon="save"
          onClick={() => {
            void save()
          }}
        >
          {texts.download}
        </Button>
        <p class="quiet">
          {isEarlierRound ? all.earlierFile : texts.fileDescription} {texts.fileNames}
        </p>
      </section>
    </Dialog>
  )
}

/** Offers the page's own address, and says what that needs: a local recording's file, or for homework a key. */
function PageLink({ fragment }: { fragment: string }) {
  const { share } = addressTexts
  const local = parseLocalQuery(location.search)
  const need = local === null ? share.attempt : isRecordingStored(local.checksum) ? share.stored : share.refused
  return (
    <>
      <p class="quiet">{need}</p>
      <CopyableLink label={share.label} url={withQueryCopy(new URL(fragment, location.href).href)} />
    </>
  )
}

/** Lists, creates and revokes a recording's share links. */
function Links({ id, fragment }: { id: string; fragment: string }) {
  const [disclosure, setDisclosure] = useState<(typeof DISCLOSURES)[number]>('without')
  const [days, setDays] = useState<(typeof EXPIRY_DAYS)[number]>(7)
  const [links, setLinks] = useState<readonly RecordingShare[]>([])
  const [statusText, setStatusText] = useState('')
  const [errorText, setErrorText] = useState('')
  const status = useRef<HTMLParagraphElement>(null)
  useEffect(() => {
    startPollingOrigins()
    void listShares(id).then(listed => {
      if (listed.ok) setLinks(listed.value)
      else setErrorText(listed.reason)
    })
  }, [id])
  const showResult = (result: { ok: true } | { ok: false; reason: string }, successText: string): void => {
    setStatusText(result.ok ? successText : '')
    setErrorText(result.ok ? '' : result.reason)
  }
  const createLink = async (): Promise<void> => {
    const created = await createShare(id, {
      names: disclosure !== 'without',
      scores: disclosure === 'withScores',
      days,
    })
    if (created.ok) setLinks(before => [created.value, ...before])
    showResult(created, texts.created)
  }
  const revoke = async (link: RecordingShare): Promise<void> => {
    const revoked = await revokeShare(id, link.id)
    if (revoked.ok) setLinks(before => before.filter(other => other.id !== link.id))
    showResult(revoked, texts.revoked)
    // The pressed button is gone, so move focus to the status line.
    if (revoked.ok) status.current?.focus()
  }
  return (
    <>
      <p class="quiet">{texts.linkDescription}</p>
      <div class="share-wish">
        <SegmentedField
          label={texts.names}
          value={disclosure}
          onChange={setDisclosure}
          options={DISCLOSURES.map(value => ({ value, label: texts[value] }))}
        />
        <SegmentedField
          label={texts.lasts}
          value={days}
          onChange={setDays}
          options={EXPIRY_DAYS.map(value => ({ value, label: texts.days({ days: value }) }))}
        />
        <Button
          kind="primary"
          onClick={() => {
            void createLink()
          }}
        >
          {texts.make}
        </Button>
      </div>
      <p role="status" tabIndex={-1} ref={status}>
        {statusText}
      </p>
      <p role="alert">{errorText}</p>
      {links.length > 0 && <AddressNotice use="later" />}
      <ul class="share-links">
        {links.map(link => (
          <li key={link.id}>
            <CopyableLink label={describeShare(link)} url={`${getServerUrl()}/replay/${link.id}${fragment}`}>
              <Button
                kind="quiet"
                label={texts.revokeThis({ link: describeShare(link) })}
                onClick={() => {
                  void revoke(link)
                }}
              >
                {texts.revoke}
              </Button>
            </CopyableLink>
          </li>
        ))}
      </ul>
    </>
  )
}

/** Each format's file name suffix and media type. */
const FILE_TYPES: { readonly [F in ExportFormatName]: [suffix: string, type: string] } = {
  shiviz: ['-shiviz.log', 'text/plain'],
  json: ['-operations.json', 'application/json'],
  facts: ['-facts.json', 'application/json'],
  jepsen: ['-jepsen.edn', 'application/edn'],
  elle: ['-elle.edn', 'application/edn'],
}

/** Downloads the recording, or an export for other tools. `name` is the recording's file name. */
function ExportRoundDialog({
  round,
  info,
  isEarlierRound,
  text,
  name,
  onClose,
}: ShareRoundDialogProps & { round: ReplayRound }) {
  const [errorText, setErrorText] = useState<string | null>(null)
  const stem = name.replace(/\.(jsonl|json|txt)$/, '')
  const { recording, mission, facts, endMs, damage } = round.replayed
  const faults = useMemo(() => faultsOfRound(round), [round])
  const save = (format: ExportFormatName): void => {
    const result = exportFormats[format].write(
      { header: recording.header, mission, facts, endMs, damage },
      { key: null },
    )
    const [suffix, type] = FILE_TYPES[format]
    setErrorText(result.ok ? null : result.error)
    if (result.ok) saveFile(`${stem}${suffix}`, [...result.chunks], type)
  }
  return (
    <Dialog name="export" title={saveTexts.title} onClose={onClose}>
      <ul class="export-list">
        {mayDownload(info) && (
          <li>
            <Button kind="primary" icon="save" onClick={() => saveFile(name, [text], 'application/x-ndjson')}>
              {saveTexts.recording}
            </Button>
            <span>{isEarlierRound ? all.earlierFile : saveTexts.recordingNote}</span>
          </li>
        )}
        {faults.steps.length > 0 && (
          <li>
            <Button icon="save" onClick={() => saveFile(`${stem}.plan.json`, [encodePlan(faults)], 'application/json')}>
              {saveTexts.faults}
            </Button>
            <span>{saveTexts.faultsNote}</span>
          </li>
        )}
        {(Object.keys(saveTexts.forms) as ExportFormatName[]).map(format => (
          <li key={format}>
            <Button icon="save" onClick={() => save(format)}>
              {saveTexts.forms[format][0]}
            </Button>
            <span>{saveTexts.forms[format][1]}</span>
          </li>
        ))}
      </ul>
      <p role="alert">{errorText}</p>
      <p class="quiet">{saveTexts.noNames}</p>
    </Dialog>
  )
}

/** The dialogs of the page's menu, which load together. */
export const ROUND_DIALOGS = { share: ShareRoundDialog, export: ExportRoundDialog }
