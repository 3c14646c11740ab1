import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { Action, Message } from '../types.ts'
import type { FactWords } from './facts-en.ts'

const does = {
  ask: 'pide un permiso nuevo',
  begin: 'empieza su trabajo',
  finish: 'ha acabado su trabajo',
  write: 'decide escribir',
  release: 'devuelve el cerrojo',
  repeat: 'no tiene respuesta y envía otra vez',
  decline: 'devuelve un permiso que no necesita',
  note: 'anota lo que dice el archivo',
  answer: 'dice «hecho»',
  lose: 'suelta el cerrojo, porque el archivo lo ha rechazado',
  grant: 'concede el cerrojo',
  queue: 'pone a un operario en la cola',
  next: 'da el cerrojo al primero de la cola',
  'grant-again': 'repite el permiso que dio',
  'take-back': 'recoge el cerrojo',
  show: 'responde a una lectura',
  accept: 'acepta una escritura',
  refuse: 'rechaza un número',
  'answer-again': 'responde a una escritura igual que antes',
}
const starts = {
  ask: 'desde su petición',
  answer: 'desde que le llegó',
  lock: 'desde la hora que dice el cerrojo',
}
const timers: { readonly [name: string]: string } = {
  free: 've que no corre ningún permiso',
  idle: 'tiene un cliente y no tiene el cerrojo',
  ready: 'tiene el cerrojo y ningún trabajo entre manos',
  done: 'levanta la vista de su trabajo',
  over: 've que su permiso acabó',
  again: 'ha esperado bastante una respuesta',
}

function deed(action: Action): string {
  switch (action.kind) {
    case 'take':
      return `toma el cerrojo y cuenta ${starts[action.start]}`
    case 'set-margin':
      return `desde ahora empieza solo si quedan ${formatSecondsWithUnit(action.marginMs)}`
    case 'set-lease':
      return `desde ahora da permisos de ${formatSecondsWithUnit(action.leaseMs)}`
    case 'set-slack':
      return `deja pasar números hasta ${action.slack} por debajo del más alto`
    default:
      return does[action.kind]
  }
}

function what(message: Message): string {
  switch (message.kind) {
    case 'ask':
      return 'una petición del cerrojo'
    case 'wait':
      return `el puesto ${message.place} de la cola`
    case 'granted':
      return `el cerrojo, con el número ${message.token}`
    case 'free':
      return `la devolución del número ${message.token}`
    case 'read':
      return `una lectura con el número ${message.token}`
    case 'copy':
      return `la cuenta ${message.count}`
    case 'write':
      return `una escritura de ${message.count} con el número ${message.token}`
    case 'stored':
      return `el aviso de que ${message.count} está guardado`
    case 'too-old':
      return `el aviso de que el número ${message.token} es muy viejo`
  }
}

export const spanish: FactWords = {
  decided: (node, action) => `${node} ${deed(action)}.`,
  sent: (from, to, message) => `${from} envía a ${to} ${what(message)}.`,
  arrived: (at, from, message) => `${at} recibe de ${from} ${what(message)}.`,
  rang: (node, timer) => (timers[timer] === undefined ? null : `${node} ${timers[timer]}.`),
}
