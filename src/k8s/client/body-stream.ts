/** The messages that follow the head of a streamed response, with or without TLS. */
import { inServerFieldOrder } from '../../api/field-order.ts';
import { channels, type ServerMessage } from './wire.ts';

export const bodyPiece = (text: string, id = 1): ServerMessage => ({
  type: 'data',
  id,
  channel: channels.stdout,
  text,
});

export const bodyEnd = (id = 1): ServerMessage => ({ type: 'end', id });

/** Returns the text of a message, or undefined at the end of the stream. */
export function bodyPart(message: ServerMessage): string | undefined {
  if (message.type !== 'event') return message.type === 'data' ? message.text : undefined;
  const { type, object } = message.event;
  return `${JSON.stringify({ type, object: inServerFieldOrder(object) })}\n`;
}
