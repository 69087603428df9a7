"""Orca loads this file. It replaces the synthesizer with one that prints each utterance as a line."""
from orca import settings, speech


class PrintingSynthesizer:
    def speak(self, text=None, *_args, **_options):
        if text and text.strip():
            print("say", *text.split(), flush=True)

    speakCharacter = speak

    def sayAll(self, utterances, _on_progress):
        for context, _voice in utterances:
            self.speak(context.utterance)

    def stop(self):
        print("stop", flush=True)

    def __getattr__(self, _name):
        return lambda *_args, **_options: None


def install():
    speech._speechserver = PrintingSynthesizer()


speech.init = install
settings.enableBraille = False
settings.enableSound = False
settings.enableKeyEcho = False
