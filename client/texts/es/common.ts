import type { english } from '../common.ts'
import type { Translation } from '../language.ts'

const timesText = (times: number): string => (times === 1 ? 'una vez' : `${times} veces`)

export const texts: Translation<typeof english> = {
  onDisk: 'en el disco',
  inMemory: 'en la memoria',
  clustersOf: (some, all) => `${some} de ${all} clústeres:`,
  starRule: 'Una estrella por atender a los clientes, otra por no violar ningún invariante y otra por no jugar mal.',
  otherSimVersion: ({ recorded, current }) =>
    `Esta ronda se grabó con la versión ${recorded} de la simulación. Este Netsplit tiene la versión ${current} y no puede repetirla.`,
  loadState: {
    reading: 'Se está leyendo la ronda de su grabación.',
    'no-room':
      'El servidor no tiene memoria para esta ronda ahora. No se pierde nada: vuelve cuando haya sitio, y tiene su repetición una vez terminada.',
    unreadable: 'Esta versión de Netsplit no puede calcular los resultados de esta ronda. Su repetición se conserva.',
  },
  levels: { L0: 'L0 A mano', L1: 'L1 Mensajes', L2: 'L2 Decisiones', L3: 'L3 Números' },
  invariantStatus: {
    kept: times => `cumplido ${timesText(times)}`,
    broken: times => `violado ${timesText(times)}`,
    due: 'aún no toca',
    dueIn: time => `toca en ${time}`,
    untried: 'sin probar',
  },
  untilHealed: 'hasta repararlo',
  stop: title => `Parar: ${title}`,
  network: {
    fine: 'Tu red va bien',
    slow: 'Tu red va lenta',
    gone: 'Sin conexión',
    blocked: 'Tu red bloquea el juego',
  },
  met: 'cumplido',
  missed: 'no cumplido',
  atMost: value => `como mucho ${value}`,
  atLeast: value => `al menos ${value}`,
  codeFor: text => `Código de ${text}`,
  timeline: 'Línea de tiempo',
  andMore: (label, more) => `${label}, y ${more} más`,
  missing: {
    title: 'Página no encontrada.',
    note: 'Ninguna página tiene esta dirección. El código de una clase tiene seis letras y cifras; escríbelo en la página de inicio.',
    start: 'A la página de inicio',
  },
  close: 'Cerrar',
  copyLink: { copy: 'Copiar', copied: 'Copiado.', select: 'Seleccionado. Pulsa Ctrl+C.' },
  signOut: {
    label: 'Cerrar sesión',
    title: '¿Cerrar sesión en este navegador?',
    effect:
      'Se quitan de este navegador los nombres, las claves y el trabajo de todas las clases. Lo entregado se conserva.',
    wayBack: 'Para volver necesitas un enlace personal de tu docente.',
    unsentWork: 'Hay trabajo o notas que solo están en este navegador y se perderán. Entrégalos o guárdalos antes.',
    unsavedLink: title =>
      `Guarda antes tu enlace de docente de ${title}. Sin él pierdes la clase y sus calificaciones.`,
    history: 'Si abriste aquí un enlace privado, bórralo también del historial del navegador.',
    anyway: 'Cerrar sesión igualmente',
    cancel: 'Mantener la sesión',
    done: 'Has cerrado la sesión.',
    signInNote: '¿Ordenador compartido? Cierra sesión al terminar y borra tu enlace del historial del navegador.',
  },
  storageUnavailable:
    'Este navegador no guarda nada: ¿bloquea las cookies? La clave de tu clase se pierde al cerrar esta pestaña, así que guarda tu enlace de docente. Los informes no tendrán nombres.',
  savedClasses: 'Abiertas en este navegador',
  rounds: {
    round: n => `Ronda ${n}`,
    replay: 'Repetición',
    report: 'Informe',
    replayOf: (cluster, n) => `Repetición de ${cluster}, ronda ${n}`,
    reportOf: (cluster, n) => `Informe de ${cluster}, ronda ${n}`,
    silent: 'No se pudo cargar la lista de rondas.',
    again: 'Intentar otra vez',
    deleted: 'Esta clase y sus rondas se borraron.',
  },
  stage: {
    cluster: 'El clúster',
    asList: label => `${label}, como lista`,
    failed: 'La imagen no se cargó. La lista de abajo dice lo mismo. Recarga la página para intentarlo otra vez.',
    own: node => `${node}, tú`,
    bot: 'juega un bot',
    leads: 'líder',
    cut: 'partición',
    unknown: 'en gris: no lo sabe',
    states: {
      silent: 'nunca oído',
      idle: 'sin hacer nada',
      suspected: 'sospechoso',
      crashed: 'caído',
      paused: 'en pausa',
    },
    quorum: (count, hasQuorum) => {
      if (count === 1) return hasQuorum ? 'Este nodo tiene quórum' : 'Este nodo no tiene quórum'
      return `Estos ${['dos', 'tres', 'cuatro', 'cinco', 'seis'][count - 2]} ${hasQuorum ? 'aún' : 'no'} tienen quórum`
    },
    describePartition: (one, other, oneWay) => `Partición: ${one} ${oneWay ? 'hacia' : 'de'} ${other}`,
  },
  link: {
    noClass: 'Ninguna clase tiene este código. Mira el proyector.',
    replaced: 'Este puesto se abrió en otra pestaña, y ahora se juega allí.',
    removed: 'El docente te sacó de esta clase.',
    ended: 'La clase ha acabado.',
    refused: 'La clase no te dejó entrar.',
    noAnswer: 'El servidor no responde.',
    noAnswerTry: 'El servidor no responde. Mira tu red, e inténtalo otra vez.',
    tooMuch: 'Tu conexión está saturada. No se envió nada.',
    left: 'Saliste de la clase.',
  },
  proxy: {
    changesInstructor: (own, receivedHost) =>
      `Un proxy cambia la dirección ${own} por ${receivedHost}, y el servidor rechaza esta página. Pide a quien lleva el servidor que deje pasar la cabecera Host tal como llega.`,
    noServer: status =>
      `Un proxy responde (${status}), pero el servidor que hay detrás no. Si sigue así, avisa a quien lleva el servidor.`,
    inItsPlace: status =>
      `Un proxy o un filtro responde en lugar del servidor (${status}). Inicia sesión en la red, o pregunta a quien la lleva.`,
  },
  blocked: {
    title: 'Esta red bloquea el juego.',
    why: 'Las páginas llegan del servidor, pero la conexión WebSocket que el juego necesita no se abre. La detiene un proxy o un filtro. Si este portátil usa una VPN, apágala primero.',
    ask: {
      student: 'Si eso no ayuda, enseña esto al docente o a quien lleva la red:',
      instructor: 'Si eso no ayuda, pasa esto a quien lleva la red:',
    },
    request: hostname => `Por favor, permite las conexiones WebSocket a ${hostname}.`,
    waits: 'Deja esta página abierta. Entra sola en cuanto pueda.',
    test: 'Probar este portátil',
    short: hostname =>
      `Esta red bloquea el juego. Pide a quien la lleva que permita las conexiones WebSocket a ${hostname}. Esta página lo intenta otra vez sola.`,
  },
}
