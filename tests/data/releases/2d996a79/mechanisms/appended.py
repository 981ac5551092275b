"""A rule that assigns what its action assigns too."""


def install(model):
    def wrap(usual):
        def appended(own, epoch, offset):
            usual(own, epoch, offset)
            own.high_watermark = own.high_watermark

        return appended

    model.wrap("epoch_cache.appended", wrap)
