import type { Message } from '../types.ts'
import type { FactWords } from './facts-en.ts'

function told(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `el rango ${message.shard.range}, época ${message.shard.epoch}`
    case 'have':
      return `el aviso de que llegó el rango ${message.range}, época ${message.epoch}`
    case 'map':
      return 'un mapa'
    case 'help':
      return 'una oferta de ayuda'
  }
}

export const spanish: FactWords = {
  decided(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} atiende a un cliente.`
      case 'redirect':
        return `${node} busca al dueño en su mapa.`
      case 'pick':
        return `${node} elige el rango ${action.range} para darlo.`
      case 'give':
        return `${node} deja de atender el rango y se lo da a ${action.to}.`
      case 'volunteer':
        return `${node} quiere ayudar a alguien.`
      case 'offer':
        return `${node} ofrece ayuda a ${action.to}.`
      case 'put-back':
        return `${node} cambia de idea.`
      case 'serve-on':
        return `${node} sigue atendiendo el rango que ya salió.`
      case 'take':
        return `${node} asume el rango.`
      case 'confirm':
        return `${node} dice que tiene el rango, y no toma nada.`
      case 'forget':
        return `${node} tira su copia vieja.`
      case 'forget-early':
        return `${node} tira su copia sin esperar respuesta.`
      case 'learn':
        return `${node} actualiza su mapa.`
      case 'repeat':
        return `${node} envía el rango otra vez.`
      case 'tell':
        return `${node} envía su mapa a todos.`
      case 'set-line':
        return `${node} da un rango cuando esperan ${action.crowdedFrom}, desde ahora.`
    }
  },
  sent: (from, to, message) => `${from} envía a ${to} ${told(message)}.`,
  arrived: (at, from, message) => `${at} recibe de ${from} ${told(message)}.`,
  rang: (node, timer) =>
    ({
      desk: `La ventanilla de ${node} está libre.`,
      picked: `${node} debe decir quién recibe el rango.`,
      volunteered: `${node} debe decir a quién ayuda.`,
      surplus: `${node} tiene más de lo que le toca.`,
      calm: `${node} tiene sitio en su ventanilla.`,
      repeat: `${node} no sabe nada del rango que envió.`,
      tell: `Toca enviar el mapa de ${node}.`,
    })[timer] ?? null,
}
