import type { ComponentChildren } from 'preact'
import { useState } from 'preact/hooks'
import type { PublicLinkStatus } from '#shared/wire/public-link.ts'
import { texts as common } from '#text/common'
import { texts } from '#text/public-link'
import { copyText } from '../../../components/class/instructor-link.tsx'
import { Button, Checkbox, SegmentedControl } from '../../../components/index.ts'
import '../../../components/roster/lists.css'

type Tunnel = 'ngrok' | 'ssh'

/** Returns the hostname in a pasted or typed address, or null. It has no character that a shell would interpret. */
const parseHostname = (text: string): string | null =>
  /^(?:https?:\/\/)?([a-z\d][a-z\d.-]*)(?:\/\S*)?$/i.exec(text.trim())?.[1] ?? null

function commandsFor({ port, serveCommand }: PublicLinkStatus, hostname: string, isPermanent: boolean) {
  const target = `127.0.0.1:${port}`
  return {
    ngrokToken: 'ngrok config add-authtoken TOKEN',
    ngrok: `ngrok http ${target}`,
    caddy: `sudo caddy reverse-proxy --from ${hostname} --to ${target}`,
    ssh: `ssh -N -o ExitOnForwardFailure=yes -o ServerAliveInterval=10 -R ${port}:${target} USER@${hostname}`,
    serve: `${serveCommand} --public-url https://${hostname}${isPermanent ? ' --permanent-hostname' : ''}`,
  }
}

/** The commands that start a tunnel and restart this server for it, with the instructor's own hostname. */
export function TunnelSteps(status: PublicLinkStatus) {
  const { link } = status
  const [tunnel, setTunnel] = useState<Tunnel>(link === null || link.url.includes('ngrok') ? 'ngrok' : 'ssh')
  const [address, setAddress] = useState(link?.url ?? '')
  const [isPermanent, setIsPermanent] = useState(link?.isPermanent ?? false)
  const hostname = parseHostname(address)
  const commands = commandsFor(status, hostname ?? 'HOSTNAME', isPermanent)
  const needsRestart = link?.url !== `https://${hostname}` || link.isPermanent !== isPermanent
  const addressStep = (label: string) => (
    <li>
      <label>
        {label}
        <input class="field mono" value={address} onInput={event => setAddress(event.currentTarget.value)} />
      </label>
      {address.trim() !== '' && hostname === null && <small role="alert">{texts.steps.badAddress}</small>}
      <Checkbox class="list-check" label={texts.steps.permanent} checked={isPermanent} onChange={setIsPermanent} />
    </li>
  )
  return (
    <div class="tunnel-steps">
      <SegmentedControl
        label={texts.steps.tunnel}
        value={tunnel}
        onChange={setTunnel}
        options={[
          { value: 'ngrok', label: texts.steps.withNgrok },
          { value: 'ssh', label: texts.steps.withSsh },
        ]}
      />
      <ol>
        {tunnel === 'ngrok' ? (
          <>
            <Step command={commands.ngrokToken}>{texts.steps.ngrokAccount}</Step>
            <Step command={commands.ngrok}>{texts.steps.ngrok}</Step>
            {addressStep(texts.steps.ngrokAddress)}
          </>
        ) : (
          <>
            {addressStep(texts.steps.sshAddress)}
            <Step command={commands.caddy}>{texts.steps.caddy}</Step>
            <Step command={commands.ssh}>{texts.steps.ssh}</Step>
          </>
        )}
        {needsRestart && <Step command={commands.serve}>{texts.steps.serve}</Step>}
        {needsRestart && <li>{texts.steps.secret}</li>}
      </ol>
      {tunnel === 'ngrok' && <p class="quiet">{texts.steps.ngrokLimits}</p>}
    </div>
  )
}

function Step({ command, children }: { command: string; children: ComponentChildren }) {
  const [copied, setCopied] = useState('')
  const copy = async (): Promise<void> => setCopied((await copyText(command)) ? command : '')
  return (
    <li>
      {children}
      <div class="tunnel-command">
        <code translate={false}>{command}</code>
        <Button kind="quiet" onClick={() => void copy()}>
          <span aria-live="polite">{copied === command ? common.copyLink.copied : common.copyLink.copy}</span>
        </Button>
      </div>
    </li>
  )
}
