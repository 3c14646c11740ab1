import '../../style/index.css'
import './preflight.css'
import { mountPage } from '../../components/mount.ts'
import { texts } from '#text/preflight'
import { PreflightPage } from './preflight-page.tsx'

/** Test duration, 10 to 60 s. Override it with `?seconds=10` for a quick check. */
const seconds = Math.min(60, Math.max(10, Number(new URLSearchParams(location.search).get('seconds') ?? 45) || 45))

mountPage(texts.pageTitle, <PreflightPage durationMs={seconds * 1_000} />)
